package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** The log levels and log format of the members ({@code spec.logging}). */
@ResourcePart
public record LoggingSpec(
    @JsonPropertyDescription(
            "Log level of the members: TRACE, DEBUG, INFO, WARN, ERROR or OFF. Default: INFO.")
        @Change(Cost.ROLLING_RESTART)
        LogLevel level,
    @JsonPropertyDescription("Log format: Text, or JSON with one object per line. Default: Text.")
        @Change(Cost.ROLLING_RESTART)
        LogFormat format,
    @JsonPropertyDescription(
            "Log levels of individual loggers, for example org.apache.zookeeper.server.quorum:"
                + " DEBUG. Default: none.")
        @Size(max = 50)
        @ValidationRule(
            value = "self.all(k, k.matches('^[A-Za-z0-9_.$]{1,200}$'))",
            message =
                "logging.loggers: invalid logger name; use only letters, digits and . _ $, for"
                    + " example org.apache.zookeeper.server.quorum")
        @Change(Cost.ROLLING_RESTART)
        Map<String, LogLevel> loggers) {}
