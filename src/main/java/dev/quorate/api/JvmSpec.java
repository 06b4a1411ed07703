package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** The heap size and JVM options of the ZooKeeper servers ({@code spec.jvm}). */
@ResourcePart
public record JvmSpec(
    @JsonPropertyDescription(
            "JVM heap size (-Xms and -Xmx), for example 512Mi. Must be less than the memory"
                + " limit. Default: 60% of the memory limit.")
        @Size(max = 20)
        @ValidationRule(
            value =
                "type(self) in [int] ? self >= 50331648 && self <= 1099511627776 : isQuantity(self) &&"
                    + " quantity(self).compareTo(quantity('48Mi')) >= 0 &&"
                    + " quantity(self).compareTo(quantity('1Ti')) <= 0",
            reason = Cel.FORBIDDEN,
            message =
                "must be a quantity from 48Mi to 1Ti, for example 512Mi; omit it to use 60% of the"
                    + " memory limit")
        @Change(Cost.ROLLING_RESTART)
        String heap,
    @JsonPropertyDescription(
            "Additional JVM options, one per entry, for example -XX:+UseG1GC. Set the heap size in"
                + " jvm.heap, and ZooKeeper properties in spec.config. Default:"
                + " none.")
        @Size(max = 50)
        @ValidationRule(
            value =
                "self.all(o,"
                    + " o.matches(r'^(-X[a-z]|-XX:|-D|-javaagent:|-agentlib:|-agentpath:|-verbose|-ea|-da|-server|--add-(opens|exports|modules|reads)=|--enable-).*$')"
                    + " && o.matches(r'^[A-Za-z0-9_.,:=/+%@~^*-]+$'))",
            message =
                "jvm.options: invalid JVM option; use one option per entry, without spaces, quotes"
                    + " or shell characters")
        // Only the operator knows whether a heap size or a ZooKeeper property repeats its own
        // value.
        @ValidationRule(
            value = "self.all(o, !o.matches(r'^-XX:.*RAM.*$'))",
            message = "jvm.options: heap options are not allowed; set jvm.heap instead")
        @ValidationRule(
            value =
                "self.all(o, o.matches(r'^("
                    + JvmSpec.OPERATOR_OPTIONS
                    + ")$') ||"
                    + " !o.matches(r'^(-Djava\\.security\\.properties=.*|-Dlogback\\.configurationFile=.*|-Dfile\\.encoding=.*|-XX:-ExitOnOutOfMemoryError|-XX:OnOutOfMemoryError=.*|-XX:Flags=.*|-XX:VMOptionsFile=.*)$'))",
            message =
                "jvm.options: an option overrides one that the operator sets; remove the option for"
                    + " file.encoding, java.security.properties, logback.configurationFile,"
                    + " OnOutOfMemoryError, Flags or VMOptionsFile")
        @Change(Cost.ROLLING_RESTART)
        List<String> options) {
  /** Matches the reserved options with the values that the operator gives them. */
  public static final String OPERATOR_OPTIONS =
      "-Dfile.encoding=(?i:UTF-?8)|-Djava.security.properties=/quorate/config/java.security";
}
