package dev.quorate.ensemble.validation;

import static dev.quorate.ensemble.validation.ValidationFixture.STORAGE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExposureRulesTest {
  private static final String TLS = "\ntls: {clients: Required}";
  private static final String IP_BLOCK_POLICY =
      "\nnetworkPolicy: {clients: [{ipBlock: {cidr: 10.1.0.0/16}}]}";
  private static final String SHARED = "SpecWarning spec.clientService.";
  private static final String PER_MEMBER = SHARED + "perMember.";

  private static List<String> warnings(String service, String more) {
    return ValidationFixture.warnings("clientService: {" + service + "}" + more + STORAGE);
  }

  private static void assertOnly(List<String> warnings, String start) {
    assertThat(warnings).singleElement().asString().startsWith(start);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\ntls: {clients: Accepted}"})
  void everyPlaintextLoadBalancerWithoutRangesIsReported(String tls) {
    assertThat(warnings("type: LoadBalancer, perMember: {type: LoadBalancer}", tls))
        .satisfiesExactly(
            shared -> assertThat(shared).startsWith(SHARED + "type: LoadBalancer exposes"),
            perMember ->
                assertThat(perMember).startsWith(PER_MEMBER + "type: LoadBalancer exposes"));
  }

  @Test
  void requiredTlsNeedsNoRanges() {
    assertThat(warnings("type: NodePort, perMember: {type: LoadBalancer}", TLS)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0.0.0.0/0", "::/0", "10.0.0.0/0", "128.0.0.0/1", "2000::/3", "::FFFF:0:0/96"})
  void sourceRangeThatCoversTheInternetIsReported(String range) {
    var service =
        "type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8, '%s']".formatted(range);

    assertThat(warnings(service, "")).singleElement().asString().contains(range);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.0/8", "203.0.113.0/24", "fc00::/7", "2001:db8::/32"})
  void narrowSourceRangeCausesNoWarning(String range) {
    var service = "type: LoadBalancer, loadBalancerSourceRanges: ['%s']".formatted(range);

    assertThat(warnings(service, "")).isEmpty();
  }

  @Test
  void sourceRangeAnnotationAppliesOnlyToItsOwnService() {
    var service =
        "type: LoadBalancer, annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: '%s'}";

    assertThat(warnings(service.formatted("10.0.0.0/8"), "")).isEmpty();
    assertOnly(warnings(service.formatted("10.0.0.0/8, 0.0.0.0/0"), ""), SHARED + "type");
    assertOnly(
        warnings(
            service.formatted("10.0.0.0/8")
                + ", perMember: {type: LoadBalancer, annotations: {a: b}}",
            ""),
        PER_MEMBER + "type");
  }

  @Test
  void annotationsOfOnlyTheSharedServiceAreReported() {
    var perMember = "perMember: {type: LoadBalancer}";

    assertOnly(
        warnings("type: LoadBalancer, annotations: {a: b}, " + perMember, TLS),
        PER_MEMBER + "annotations: is empty");
    assertThat(warnings("annotations: {prometheus.io/probe: 'true'}, " + perMember, TLS)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service.beta.kubernetes.io/aws-load-balancer-scheme: internal",
        "service.beta.kubernetes.io/azure-load-balancer-internal: 'true'",
        "networking.gke.io/load-balancer-type: Internal"
      })
  void internalAnnotationOnOnlyOneKindOfServiceIsReported(String internal) {
    var service =
        "type: LoadBalancer, annotations: {%s}, perMember: {type: LoadBalancer, annotations: {%s}}";

    assertOnly(
        warnings(service.formatted(internal, "a: b"), TLS), PER_MEMBER + "annotations: lacks");
    assertOnly(warnings(service.formatted("", internal), TLS), SHARED + "annotations: lacks");
    assertThat(warnings(service.formatted(internal, internal), TLS)).isEmpty();
  }

  @Test
  void settingsForExternalServicesAreReportedOnAClusterIpService() {
    assertOnly(
        warnings("annotations: {networking.gke.io/load-balancer-type: Internal}", ""),
        SHARED + "annotations");
    assertOnly(warnings("externalTrafficPolicy: Local", ""), SHARED + "externalTrafficPolicy");
  }

  @Test
  void plaintextNodePortsNeedAnIpBlockThatSeesClientAddresses() {
    assertOnly(warnings("type: NodePort", ""), SHARED + "type: NodePort exposes");
    assertOnly(
        warnings(
            "type: NodePort, externalTrafficPolicy: Local",
            IP_BLOCK_POLICY.replace("10.1.0.0/16", "0.0.0.0/0")),
        SHARED + "type: NodePort");
    assertThat(warnings("type: NodePort, externalTrafficPolicy: Local", IP_BLOCK_POLICY)).isEmpty();
  }

  @Test
  void networkPolicyThatCannotAllowExternalClientsIsReported() {
    var field = "SpecWarning spec.networkPolicy.clients: ";

    assertOnly(warnings("type: NodePort", TLS + IP_BLOCK_POLICY), field + "an ipBlock cannot tell");
    assertOnly(
        warnings("type: NodePort", TLS + "\nnetworkPolicy: {monitoring: [{podSelector: {}}]}"),
        field + "has no ipBlock");
  }

  @Test
  void localNodePortsNeedAHostForEachMember() {
    var service =
        "externalTrafficPolicy: Local, perMember: {type: NodePort, host: '%s.example.com'}";

    assertOnly(warnings(service.formatted("nodes"), TLS), PER_MEMBER + "host");
    assertThat(warnings(service.formatted("{member}"), TLS)).isEmpty();
  }

  @Test
  void trafficPolicyIsSetOnExternalServicesOnly() {
    var services =
        ValidationFixture.validEnsemble(
                "clientService: {externalTrafficPolicy: Local, perMember: {type: LoadBalancer}}"
                    + STORAGE)
            .access()
            .clientService();

    assertThat(services.shared().getSpec().getExternalTrafficPolicy()).isNull();
    assertThat(services.external().values())
        .extracting(external -> external.service().getSpec().getExternalTrafficPolicy())
        .containsExactly("Local", "Local", "Local");
  }
}
