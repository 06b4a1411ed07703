package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/**
 * The desired state of a {@link ZookeeperCluster}.
 *
 * @param unreadable the values of the wrong type, each as a field path, a colon and an error
 *     message; null if there are none. Not part of the CRD: {@link SpecReader} fills it in, and it
 *     is preserved when the resource is copied.
 */
@ResourcePart
@JsonDeserialize(using = ZookeeperClusterSpec.Reader.class)
@ValidationRule(
    value = "has(self.storage)",
    message =
        "storage: is required; set storage: {data: {size: 10Gi}}, or for tests type:"
            + " Ephemeral with acknowledgeDataLoss: true")
@ValidationRule(
    value =
        "!has(self.stopped) || !self.stopped || !has(self.storage) || self.storage.type !="
            + " 'Ephemeral'",
    message =
        "stopped: not allowed with Ephemeral storage, because all data would be lost;"
            + " remove stopped, or delete the ZookeeperCluster")
@ValidationRule(
    value = "!has(self.memberTls) || self.memberTls || !has(self.tls)",
    message =
        "memberTls: cannot be false while tls is set, because clients' data would travel in"
            + " plaintext between members; remove one of the two")
public record ZookeeperClusterSpec(
    @JsonPropertyDescription(
            "ZooKeeper version, which selects the default image and the configuration."
                + " Supported are 3.8.x, 3.9.x and 3.10.x, except releases with known data loss. The"
                + " default applies only to a new ensemble; if you remove the field, a version that"
                + " any member has run stays. Default: 3.9.7.")
        @Size(max = 16)
        @Change(Cost.ROLLING_RESTART)
        @Dispensable
        String version,
    @JsonPropertyDescription(
            "Container image of the members, with a tag or digest. It must contain the"
                + " ZooKeeper version in spec.version, its zkServer.sh, bash and standard shell"
                + " tools. Default: docker.io/library/zookeeper:<version>.")
        @Size(min = 1, max = 512)
        @ValidationRule(
            value =
                Cel.UNCHANGED
                    + "self.matches(r'^([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*(:[0-9]{1,5})?/)?"
                    + "[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*(/[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*)*"
                    + "(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@[A-Za-z0-9_.+-]+:[0-9A-Fa-f]{32,})?$')",
            message =
                "image: invalid image reference; use a lowercase name without a protocol, such as"
                    + " docker.io/library/zookeeper:3.9.7",
            optionalOldSelf = true)
        @Change(Cost.ROLLING_RESTART)
        @Dispensable
        String image,
    @JsonPropertyDescription(
            "Number of voters (voting members): 1, 3, 5, 7 or 9. Three voters tolerate one"
                + " failure, five tolerate two. Default: 3.")
        @Default("3")
        @Min(1)
        @Max(9)
        @ValidationRule(value = "self != 2", message = "2" + Cel.EVEN + "1; use 1 or 3")
        @ValidationRule(value = "self != 4", message = "4" + Cel.EVEN + "3; use 3 or 5")
        @ValidationRule(value = "self != 6", message = "6" + Cel.EVEN + "5; use 5 or 7")
        @ValidationRule(value = "self != 8", message = "8" + Cel.EVEN + "7; use 7 or 9")
        @Change(Cost.MEMBERSHIP_CHANGE)
        Integer replicas,
    @JsonPropertyDescription(
            "Observers are members that do not vote. They add read capacity without slowing"
                + " down writes.")
        ObserversSpec observers,
    @JsonPropertyDescription(
            "ZooKeeper settings (zoo.cfg), for example tickTime: 2000. Quotes are optional."
                + " Keys that the operator manages or that put data at risk are rejected. Unknown"
                + " keys are reported and ignored. See docs/reference/zoo-cfg.md. Default: none.")
        @Size(max = 100)
        @Change(Cost.ROLLING_RESTART)
        @Dispensable
        Map<String, String> config,
    @JsonPropertyDescription("Heap size and options of the members' Java virtual machine (JVM).")
        @Dispensable
        JvmSpec jvm,
    @JsonPropertyDescription("Level and format of the members' logs, which go to standard output.")
        @Dispensable
        LoggingSpec logging,
    @JsonPropertyDescription("Volumes on which the members store their data. Required.")
        StorageSpec storage,
    @JsonPropertyDescription(
            "Settings of the Service <name>-client, to which clients connect on port 2181.")
        ClientServiceSpec clientService,
    @JsonPropertyDescription(
            "Whether members use mutual TLS (mTLS) with each other. If false, any pod that reaches"
                + " ports 2888 and 3888 can read and change all data, so restrict them, for example"
                + " with a service mesh. A change causes three rolling restarts. Default: true.")
        @Change(Cost.ROLLING_RESTART)
        Boolean memberTls,
    @JsonPropertyDescription(
            "Enables TLS for clients, by default with certificates that the operator issues. Adding or"
                + " removing this object causes one or two rolling restarts."
                + " The operator's Secrets stay when you remove this object or its fields. If"
                + " unset, clients use plaintext, including for passwords.")
        TlsSpec tls,
    @JsonPropertyDescription(
            "Enables SASL authentication of clients, with DIGEST-MD5 or Kerberos. Adding or removing"
                + " this object causes a rolling restart. The operator's Secrets stay when you remove it."
                + " If unset, clients cannot log in with SASL.")
        SaslSpec sasl,
    @JsonPropertyDescription(
            "Creates a NetworkPolicy that restricts access to the members. Members and the"
                + " operator's namespace always have access. List at least one peer. Access is not"
                + " restricted while external servers are part of the ensemble.")
        @Dispensable
        NetworkPolicySpec networkPolicy,
    @JsonPropertyDescription("Allows ZookeeperUsers and ZookeeperZnodes from other namespaces.")
        ApplicationsSpec applications,
    @JsonPropertyDescription(
            "The backup from which a new ensemble loads its data. For an existing ensemble, it"
                + " has no effect until you set the annotation zookeeper.quorate.dev/restore.")
        @Dispensable
        RestoreSpec restoreFrom,
    @JsonPropertyDescription(
            "Takes over a running ensemble of the same name in place, with its volumes. Keep"
                + " this object after the adoption, because the names of the members depend on it.")
        AdoptSpec adopt,
    @JsonPropertyDescription(
            "Migrates the data and client sessions of an external (source) ensemble to this"
                + " one. It has no effect once no source server is a voter.")
        MigrationSpec migrateFrom,
    @JsonPropertyDescription(
            "Server ID (myid) of the first voter, 0 to 91, for an adopted or migrated ensemble."
                + " Server IDs are permanent, so keep this value. Default: 1.")
        @Min(0)
        @Max(91)
        @Change(Cost.UNSAFE)
        Integer firstServerId,
    @JsonPropertyDescription("Settings of the members' pods, such as resources and scheduling.")
        @Dispensable
        PodSettingsSpec pod,
    @JsonPropertyDescription(
            "Labels and annotations of every object that the operator creates for this ensemble,"
                + " including pods and PVCs. More specific fields, such as pod.labels, win.")
        @Dispensable
        CommonMetadataSpec commonMetadata,
    @JsonPropertyDescription(
            "Controls when changes are rolled out: pause, canary, maintenance windows and"
                + " manual approval.")
        @Dispensable
        RolloutSpec rollout,
    @JsonPropertyDescription("Thresholds of the diagnostic rules, and the performance probe.")
        @Dispensable
        DiagnosisSpec diagnosis,
    @JsonPropertyDescription(
            "If true, the operator makes no changes or repairs, but still updates the status."
                + " The members keep running. Default: false.")
        @Change(Cost.NOTHING)
        Boolean paused,
    @JsonPropertyDescription(
            "If true, the operator stops all members and keeps their PVCs. Set it to false to"
                + " start them again with their data. Default: false.")
        @Change(Cost.OUTAGE)
        Boolean stopped,
    List<String> unreadable) {
  /** Omits and reports values of the wrong type. */
  static final class Reader extends SpecReader<ZookeeperClusterSpec> {
    Reader() {
      super(ZookeeperClusterSpec.class, ZookeeperClusterSpec::withUnreadable);
    }
  }

  /** Returns a copy that lists the values that could not be read. */
  ZookeeperClusterSpec withUnreadable(List<String> values) {
    return new ZookeeperClusterSpec(
        version,
        image,
        replicas,
        observers,
        config,
        jvm,
        logging,
        storage,
        clientService,
        memberTls,
        tls,
        sasl,
        networkPolicy,
        applications,
        restoreFrom,
        adopt,
        migrateFrom,
        firstServerId,
        pod,
        commonMetadata,
        rollout,
        diagnosis,
        paused,
        stopped,
        List.copyOf(values));
  }
}
