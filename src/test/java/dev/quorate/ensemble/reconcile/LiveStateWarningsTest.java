package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.InformerCacheTrimmer;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveStateWarningsTest {
  private static final EnsembleValidator VALIDATOR =
      new EnsembleValidator(ValidationTables.fromClasspath());
  private static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner: ";
  private static final String LOCAL_PATH = PROVISIONER + "rancher.io/local-path";

  private final Map<String, HasMetadata> objects = new HashMap<>();
  private ExternalCertificate externalCertificate = new ExternalCertificate.NotRequested();

  private List<String> warnings(String spec) {
    var cluster =
        Yaml.parse(
            ZookeeperCluster.class,
            "{metadata: {name: zk, namespace: ns}, spec: {storage: {data: {size: 1Gi}}, %s}}",
            spec);
    var valid =
        (ValidationResult.Valid)
            VALIDATOR.validate(
                cluster, new ValidationContext(OperatorDefaults.builtIn(), Optional.empty()));
    return new LiveStateWarnings(
            valid.ensemble(),
            externalCertificate,
            (_, name) -> Optional.ofNullable(objects.get(name)))
        .all().stream()
            .map(specWarning -> specWarning.field() + ": " + specWarning.message())
            .toList();
  }

  private void addPvc(String name, String storageClass, String annotations) {
    objects.put(
        name,
        Yaml.parse(
            PersistentVolumeClaim.class,
            "{metadata: {name: %s, annotations: {%s}}, spec: {volumeName: pv, storageClassName: %s}}",
            name,
            annotations,
            storageClass));
  }

  private void addPod(String name, String annotations, String spec) {
    objects.put(
        name,
        new InformerCacheTrimmer()
            .trim(
                Yaml.parse(
                    Pod.class,
                    "{metadata: {name: %s, annotations: {%s}}, spec: {%s}}",
                    name,
                    annotations,
                    spec)));
  }

  @Test
  void warningForStoppedEnsembleOnLocalVolumesNamesTheNodes() {
    addPvc("data-zk-0", "standard", LOCAL_PATH + ", volume.kubernetes.io/selected-node: a");
    addPvc("data-zk-1", "standard", LOCAL_PATH + ", volume.kubernetes.io/selected-node: b");

    assertThat(warnings("stopped: false")).isEmpty();
    assertThat(warnings("stopped: true"))
        .singleElement()
        .asString()
        .startsWith("spec.stopped: PVC data-zk-0 uses a local volume")
        .contains("every copy of the data", "kubectl annotate node a b cluster-autoscaler");
  }

  @Test
  void staticLocalLogVolumeTriggersTheWarning() {
    addPvc("data-zk-0", "gp3", PROVISIONER + "ebs.csi.aws.com");
    assertThat(warnings("stopped: true")).isEmpty();

    addPvc("datalog-zk-0", "local-storage", "");
    assertThat(warnings("stopped: true")).singleElement().asString().contains("datalog-zk-0 uses");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", PROVISIONER + "csi.example.com"})
  void unknownProvisionerIsTreatedAsPossiblyLocal(String annotations) {
    addPvc("data-zk-0", "fast", annotations);

    assertThat(warnings("stopped: true")).singleElement().asString().contains("may use a local");
  }

  @Test
  void runningMembersOnKarpenterNodesAreReportedUntilTheyAreProtected() {
    var spec = "pod: {nodeSelector: {karpenter.sh/nodepool: zk}}";
    addPvc("data-zk-0", "standard", LOCAL_PATH);
    addPod("zk-0", "", "");
    assertThat(warnings(spec)).singleElement().asString().contains("annotate pod -n ns zk-0 ");

    addPod("zk-0", "karpenter.sh/do-not-disrupt: 'true'", "");
    assertThat(warnings(spec)).isEmpty();
  }

  @Test
  void warningNamesTheHostsMissingFromTheCertificate() {
    var spec =
        "tls: {clients: Required, names: [zk.example.org], certificate: {secretName: own}},"
            + " clientService: {perMember: {type: LoadBalancer, host: '{member}.example.com'}}";
    useCertificateFor("zk-0.example.com");
    assertThat(warnings(spec))
        .singleElement()
        .asString()
        .contains(
            "Secret own is not valid for zk-1.example.com, zk-2.example.com, zk.example.org,");

    useCertificateFor("*.example.com", "zk.example.org");
    assertThat(warnings(spec)).isEmpty();
  }

  private void useCertificateFor(String... hosts) {
    externalCertificate =
        new ExternalCertificate.Usable(
            TlsFactsBuilder.certificate(
                "own", new TreeSet<>(List.of(hosts)), TlsFactsBuilder.ISSUED_AT),
            new ExternalCertificate.ClientTrust(Optional.of(Instant.EPOCH), true, true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "type: LoadBalancer, annotations: {%snlb-target-type: ip}",
        "perMember: {type: LoadBalancer, annotations: {%stype: nlb-ip}}"
      })
  void ipTargetsNeedTheReadinessGateOfTheLoadBalancer(String service) {
    var spec =
        "clientService: {"
            + service.replace("%s", "service.beta.kubernetes.io/aws-load-balancer-")
            + "}";
    var gate = "readinessGates: [{conditionType: target-health.elbv2.k8s.aws/k8s-ns-zk}]";
    addPod("zk-0", "", gate);
    addPod("zk-1", "", "readinessGates: [{conditionType: example.com/other}]");
    assertThat(warnings("clientService: {type: LoadBalancer}")).isEmpty();
    assertThat(warnings(spec))
        .singleElement()
        .asString()
        .contains("set on zk-1,", "kubectl label namespace ns elbv2.k8s.aws/");

    addPod("zk-1", "", gate);
    assertThat(warnings(spec)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"restart", "replace", "canary"})
  void podAnnotationWithAnUnknownValueIsReportedAsIgnored(String name) {
    addPod(
        "zk-0",
        "zookeeper.quorate.dev/replace: 'false', zookeeper.quorate.dev/canary: accepted",
        "");
    addPod("zk-observer-0", "zookeeper.quorate.dev/%s: 'yes'".formatted(name), "");

    assertThat(warnings("observers: {replicas: 1}"))
        .singleElement()
        .asString()
        .contains("ignores", "zk-observer-0", "zookeeper.quorate.dev/" + name)
        .doesNotContain("zk-0");
  }

  @Test
  void redeployByAnotherToolNamesTheRestartCommand() {
    objects.put(
        "zk",
        Yaml.parse(
            StatefulSet.class,
            """
            metadata:
              name: zk
              managedFields:
                - {manager: %s, operation: Apply, fieldsV1: {"f:spec": {"f:replicas": {}}}}
                - manager: rancher
                  operation: Update
                  fieldsV1: {"f:spec": {"f:template": {"f:metadata": {"f:annotations": {"f:cattle.io/timestamp": {}}}}}}
            """,
            Labels.MANAGER));

    assertThat(warnings("replicas: 3"))
        .singleElement()
        .asString()
        .contains("rancher has added", "cattle.io/timestamp", "kubectl zk restart zk -n ns");
  }
}
