package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;

/**
 * Settings of the members' pods, such as resources, scheduling and the security context ({@code
 * spec.pod}).
 */
@ResourcePart
public record PodSettingsSpec(
    @JsonPropertyDescription(
            "CPU and memory requests and limits of the ZooKeeper container. The default heap"
                + " size depends on the memory limit. Default: CPU request 200m; memory request and"
                + " limit 1Gi, or as much as jvm.heap requires.")
        @Change(Cost.ROLLING_RESTART)
        ResourceRequirements resources,
    @JsonPropertyDescription(
            "Labels that a node must have to run a member. If unset, members can run on any"
                + " node.")
        @Size(max = 50)
        @ValidationRule(value = Cel.KEYS, message = Cel.KEYS_MESSAGE)
        @ValidationRule(value = Cel.LABEL_VALUES, message = Cel.LABEL_VALUES_MESSAGE)
        @Change(Cost.ROLLING_RESTART)
        Map<String, String> nodeSelector,
    @JsonPropertyDescription(
            "Node affinity and pod affinity or anti-affinity of the members. If unset, members"
                + " prefer different nodes.")
        @Change(Cost.ROLLING_RESTART)
        Affinity affinity,
    @JsonPropertyDescription("Tolerations that let members run on tainted nodes. Default: none.")
        @Size(max = 50)
        @ValidationRule(
            value =
                "self.all(t, !has(t.effect) || t.effect in ['', 'NoSchedule', 'PreferNoSchedule',"
                    + " 'NoExecute'])",
            message =
                "pod.tolerations: effect must be NoSchedule, PreferNoSchedule or NoExecute; omit"
                    + " effect to match all")
        @Change(Cost.ROLLING_RESTART)
        List<Toleration> tolerations,
    @JsonPropertyDescription(
            "How members are spread across zones and nodes. A constraint without labelSelector"
                + " selects the members. If unset, members are spread across zones where possible.")
        @Size(max = 20)
        @Change(Cost.ROLLING_RESTART)
        List<TopologySpreadConstraint> topologySpreadConstraints,
    @JsonPropertyDescription(
            "PriorityClass of the pods. If unset, the default PriorityClass applies.")
        @Size(max = 253)
        @ValidationRule(
            value = "self == '' || " + Cel.OBJECT_NAME,
            message = Cel.OBJECT_NAME_MESSAGE)
        @Change(Cost.ROLLING_RESTART)
        String priorityClassName,
    @JsonPropertyDescription(
            "ServiceAccount of the pods. Its token is not mounted. If unset, the operator"
                + " creates a ServiceAccount without permissions.")
        @Size(max = 253)
        @ValidationRule(
            value = "self == '' || " + Cel.OBJECT_NAME,
            message = Cel.OBJECT_NAME_MESSAGE)
        @Change(Cost.ROLLING_RESTART)
        String serviceAccountName,
    @JsonPropertyDescription(
            "Secrets for pulling the image from a private registry. Default: none.")
        @Size(max = 20)
        @Change(Cost.ROLLING_RESTART)
        List<LocalObjectReference> imagePullSecrets,
    @JsonPropertyDescription(
            "Security context of the pods. A value replaces the whole default. On OpenShift, the default omits user and group, so"
                + " that OpenShift assigns them. Default: user, group and fsGroup 1000, runAsNonRoot,"
                + " seccomp profile RuntimeDefault.")
        @Change(Cost.ROLLING_RESTART)
        PodSecurityContext securityContext,
    @JsonPropertyDescription("Seconds that a member has to shut down, 10 to 3600. Default: 60.")
        @Min(10)
        @Max(3600)
        @Change(Cost.ROLLING_RESTART)
        Integer terminationGracePeriodSeconds,
    @JsonPropertyDescription(
            "Additional labels of the pods. Keys that the operator or the StatefulSet"
                + " controller sets are rejected. Default: none.")
        @Size(max = 50)
        @ValidationRule(value = Cel.KEYS, message = Cel.KEYS_MESSAGE)
        @ValidationRule(value = Cel.LABEL_VALUES, message = Cel.LABEL_VALUES_MESSAGE)
        @ValidationRule(value = Cel.NOT_OWNED, message = Cel.NOT_OWNED_MESSAGE)
        @Change(Cost.ROLLING_RESTART)
        Map<String, String> labels,
    @JsonPropertyDescription("Additional annotations of the pods. Default: none.")
        @Size(max = 50)
        @ValidationRule(value = Cel.KEYS, message = Cel.KEYS_MESSAGE)
        @ValidationRule(
            value = Cel.NOT_OWNED,
            message =
                Cel.NOT_OWNED_MESSAGE
                    + ". To restart the members, set zookeeper.quorate.dev/restart-at in"
                    + " metadata.annotations")
        @Change(Cost.ROLLING_RESTART)
        Map<String, String> annotations,
    @JsonPropertyDescription(
            "A partial pod template that is merged into the generated one, as kubectl patch"
                + " does. Use it for sidecars, init containers, volumes and environment variables."
                + " Fields that the operator manages are rejected. Default: none.")
        @PreserveUnknownFields
        @Change(Cost.ROLLING_RESTART)
        JsonNode template) {}
