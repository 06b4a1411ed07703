package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/**
 * Settings of the optional performance probe, in which the operator acts as a client of each
 * member. At every interval it creates, reads and deletes a znode, to measure the latency and
 * availability that applications see.
 */
@ResourcePart
public record PerformanceProbeSpec(
    @JsonPropertyDescription(
            "If true, the operator measures the latency and availability of each member. Per"
                + " member, this uses one session, plus two writes, a sync and a read per interval."
                + " Default: false.")
        @Change(Cost.NOTHING)
        Boolean enabled,
    @JsonPropertyDescription("Seconds between two measurements, 5 to 3600. Default: 10.")
        @Min(5)
        @Max(3600)
        @Change(Cost.NOTHING)
        Integer intervalSeconds) {}
