package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A recurring time window in which the operator may disrupt members to apply a change. */
@ResourcePart
public record MaintenanceWindowSpec(
    @JsonPropertyDescription(
            "Start of the window as a cron expression (minute, hour, day of month, month, day"
                + " of week), for example \"0 2 * * 6\" for Saturdays at 02:00.")
        @Required
        @Size(max = 100)
        @ValidationRule(
            value = "self.matches(r'^\\s*(@[A-Za-z]+|\\S+(\\s+\\S+){4})\\s*$')",
            message =
                "rollout.windows.schedule: must be a cron expression with five fields, for example"
                    + " \"0 2 * * 6\" (Saturdays at 02:00)")
        String schedule,
    @JsonPropertyDescription(
            "Length of the window in hours and minutes, from 1m to 168h, for example 4h or"
                + " 1h30m.")
        @Required
        @Size(max = 10)
        @ValidationRule(
            value = "self.matches(r'^([0-9]+h)?([0-9]+m)?$') && self != ''",
            message = "rollout.windows.duration: invalid duration; use a value such as 4h or 1h30m")
        String duration,
    @JsonPropertyDescription(
            "IANA time zone of the schedule, for example Europe/Berlin. Default: UTC.")
        @Size(max = 64)
        @ValidationRule(
            value =
                "!self.matches('^[A-Z]{3,4}$') || self in ['CET', 'EET', 'GMT', 'MET', 'PRC', 'ROK',"
                    + " 'UCT', 'UTC', 'WET']",
            message =
                "rollout.windows.timeZone: abbreviations are ambiguous; use an IANA time zone name"
                    + " such as America/New_York")
        String timeZone) {}
