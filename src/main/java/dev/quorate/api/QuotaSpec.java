package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** The limits on the number of znodes and bytes in the subtree of a ZookeeperZnode. */
@ResourcePart
public record QuotaSpec(
    @JsonPropertyDescription(
            "Maximum number of znodes in the subtree, including the znode at spec.path."
                + " Default: unlimited.")
        @Min(1)
        Long nodes,
    @JsonPropertyDescription(
            "Maximum total size of the data in the subtree, for example 100Mi. Default:"
                + " unlimited.")
        @Size(max = 32)
        String bytes,
    @JsonPropertyDescription(
            "What happens when the quota is exceeded. Soft: ZooKeeper logs a warning. Hard:"
                + " ZooKeeper rejects the write; requires enforceQuota: \"true\" in spec.config of the"
                + " ZookeeperCluster. Default: Soft.")
        QuotaEnforcement enforcement) {}
