package dev.quorate.model.spec;

import dev.quorate.api.LogFormat;
import dev.quorate.api.LogLevel;
import java.util.SortedMap;

/**
 * The validated logging settings of the members, which log to standard output.
 *
 * @param loggers the levels of individual loggers, by logger name
 */
public record LoggingSettings(
    LogLevel level, LogFormat format, SortedMap<String, LogLevel> loggers) {}
