package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** One known vulnerability or bug of the ZooKeeper version that the members run. */
@ResourcePart
public record AdvisoryStatus(
    @JsonPropertyDescription("CVE ID or ZooKeeper issue number.") String id,
    @JsonPropertyDescription("Impact of the vulnerability or bug.") String about,
    @JsonPropertyDescription("ZooKeeper version that fixes it.") String fixedIn) {}
