package dev.quorate.validation.rule;

import dev.quorate.api.ClientServiceSpec;
import dev.quorate.api.ServiceType;
import dev.quorate.api.TrafficPolicy;
import dev.quorate.validation.subject.Absent;
import dev.quorate.validation.subject.Quoted;
import dev.quorate.validation.subject.Subject;
import dev.quorate.validation.subject.ValidationReport;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Warns when Services admit other clients from outside the Kubernetes cluster than intended. */
public final class ExposureRules {
  private static final String SHARED = "spec.clientService";
  private static final String PER_MEMBER = SHARED + ".perMember";
  private static final String RANGES = SHARED + ".loadBalancerSourceRanges";
  private static final String POLICY = SHARED + ".externalTrafficPolicy";

  /** Kubernetes reads it when the Service has no {@code loadBalancerSourceRanges}. */
  private static final String RANGES_ANNOTATION =
      "service.beta.kubernetes.io/load-balancer-source-ranges";

  private static final Pattern CIDR = Pattern.compile("([0-9a-f.:]+)/([0-9]{1,3})");
  private static final Pattern PRIVATE_IPV6 = Pattern.compile("f[cde][0-9a-f]{2}:.*");
  private static final Pattern LOAD_BALANCER_KEY = Pattern.compile("(?i).*load-?balancer.*");

  /** Providers ask for an internal load balancer with {@code …-internal: "true"}, or by a value. */
  private static final Pattern INTERNAL =
      Pattern.compile("(?is).*internal[^=]*=(?!false$).*|.*=(internal|intranet|private)");

  /** The shared Service, or all Services of {@code perMember}. */
  private record Entrance(String field, ServiceType type, Map<String, String> annotations) {
    boolean isLoadBalancer() {
      return type == ServiceType.LOAD_BALANCER;
    }

    boolean isExternal() {
      return isLoadBalancer() || type == ServiceType.NODE_PORT;
    }

    Optional<String> internalAnnotation() {
      return annotations.keySet().stream()
          .filter(key -> INTERNAL.matcher(key + "=" + annotations.get(key)).matches())
          .findFirst();
    }

    Optional<String> loadBalancerAnnotation() {
      return annotations.keySet().stream().filter(LOAD_BALANCER_KEY.asMatchPredicate()).findFirst();
    }
  }

  private ExposureRules() {}

  public static void check(Subject subject, ValidationReport report) {
    var service = subject.spec().clientService();
    var entrances = entrances(service);
    if (!TlsRules.areClientsRequired(subject)) {
      entrances.forEach(entrance -> plaintext(subject, entrance, report));
    }
    annotations(entrances, report);
    if (entrances.stream().anyMatch(Entrance::isExternal)) {
      clientAddresses(subject, entrances, report);
      nodePortHost(service, report);
    } else if (service.externalTrafficPolicy() == TrafficPolicy.LOCAL) {
      report.warn(POLICY, "has no effect, because no Service has type NodePort or LoadBalancer");
    }
  }

  private static List<Entrance> entrances(ClientServiceSpec service) {
    List<Entrance> all = new ArrayList<>();
    all.add(new Entrance(SHARED, service.type(), Absent.map(service.annotations())));
    var each = service.perMember();
    if (each != null) {
      all.add(new Entrance(PER_MEMBER, each.type(), Absent.map(each.annotations())));
    }
    return all;
  }

  private static void plaintext(Subject subject, Entrance entrance, ValidationReport report) {
    if (entrance.isLoadBalancer()) {
      openLoadBalancer(subject.spec().clientService(), entrance)
          .ifPresent(why ->
              report.warn(
                  entrance.field() + ".type",
                  "LoadBalancer exposes ZooKeeper in plaintext, and %s. List only your clients' networks in %s, or set spec.tls.clients: Required"
                      .formatted(why, RANGES)));
    } else if (entrance.isExternal() && !areNodePortsRestricted(subject)) {
      report.warn(
          entrance.field() + ".type",
          "NodePort exposes ZooKeeper in plaintext to any client that can reach a node. Protect the"
              + " node ports with a firewall, or set spec.tls.clients: Required");
    }
  }

  private static Optional<String> openLoadBalancer(ClientServiceSpec service, Entrance entrance) {
    var ranges = Absent.list(service.loadBalancerSourceRanges());
    var annotated = Absent.or(entrance.annotations().get(RANGES_ANNOTATION), "");
    if (ranges.isEmpty() && annotated.isBlank()) {
      return Optional.of("no source ranges restrict who can connect");
    }
    return (ranges.isEmpty() ? List.of(annotated.split(",")) : ranges)
        .stream()
            .filter(ExposureRules::isWide)
            .findFirst()
            .map(range ->
                "the source range %s admits all or much of the internet"
                    .formatted(Quoted.of(range.strip())));
  }

  /** Larger than any one organization's network, so two halves of 0.0.0.0/0 count as well. */
  private static boolean isWide(String range) {
    var cidr = CIDR.matcher(Absent.or(range, "").strip().toLowerCase(Locale.ROOT));
    if (!cidr.matches()) {
      return false;
    }
    String address = cidr.group(1);
    int prefix = Integer.parseInt(cidr.group(2));
    if (address.startsWith("::ffff:")) {
      return prefix < 96 + 8;
    }
    if (address.contains(":")) {
      return prefix < (PRIVATE_IPV6.matcher(address).matches() ? 7 : 16);
    }
    return prefix < 8;
  }

  /** A NetworkPolicy sees the address of a client only with the policy Local. */
  private static boolean areNodePortsRestricted(Subject subject) {
    var blocks = clientBlocks(subject);
    return subject.spec().clientService().externalTrafficPolicy() == TrafficPolicy.LOCAL
        && !blocks.isEmpty()
        && blocks.stream().noneMatch(block -> isWide(block.getCidr()));
  }

  private static List<IPBlock> clientBlocks(Subject subject) {
    return subject.spec().networkPolicy().clients().stream()
        .map(NetworkPolicyPeer::getIpBlock)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Each kind of Service gets only its own annotations. */
  private static void annotations(List<Entrance> entrances, ValidationReport report) {
    var shared = entrances.getFirst();
    var last = entrances.getLast();
    boolean meantForLoadBalancers =
        shared.isLoadBalancer() || shared.loadBalancerAnnotation().isPresent();
    if (last.isLoadBalancer()
        && last.annotations().isEmpty()
        && !shared.annotations().isEmpty()
        && meantForLoadBalancers) {
      report.warn(
          PER_MEMBER + ".annotations",
          "is empty, and the per-member Services do not inherit spec.clientService.annotations, so"
              + " their load balancers may get public addresses. Repeat the annotations here");
      return;
    }
    internalLike(shared, last, report);
    internalLike(last, shared, report);
    entrances.stream()
        .filter(entrance -> !entrance.isLoadBalancer())
        .forEach(entrance ->
            entrance
                .loadBalancerAnnotation()
                .ifPresent(key ->
                    report.warn(
                        entrance.field() + ".annotations",
                        "%s configures a load balancer, but %s.type is not LoadBalancer"
                            .formatted(Quoted.of(key), entrance.field()))));
  }

  private static void internalLike(Entrance internal, Entrance other, ValidationReport report) {
    internal
        .internalAnnotation()
        .filter(_ -> other.isLoadBalancer() && other.internalAnnotation().isEmpty())
        .ifPresent(key ->
            report.warn(
                other.field() + ".annotations",
                "lacks %s, which is set only in %s.annotations, so a load balancer may get a public address. Repeat the annotation here"
                    .formatted(Quoted.of(key), internal.field())));
  }

  private static void clientAddresses(
      Subject subject, List<Entrance> entrances, ValidationReport report) {
    var policy = subject.spec().networkPolicy();
    if (policy.clients().isEmpty() && policy.monitoring().isEmpty() && policy.members().isEmpty()) {
      return;
    }
    if (clientBlocks(subject).isEmpty()) {
      report.warn(
          "spec.networkPolicy.clients",
          "has no ipBlock, so the NetworkPolicy can block the external clients of %s. Add an ipBlock with their network"
              .formatted(
                  entrances.stream()
                      .filter(Entrance::isExternal)
                      .map(Entrance::field)
                      .collect(Collectors.joining(" and "))));
    } else if (subject.spec().clientService().externalTrafficPolicy() != TrafficPolicy.LOCAL) {
      report.warn(
          "spec.networkPolicy.clients",
          "an ipBlock cannot tell external clients apart when kube-proxy forwards their traffic, because it replaces their addresses with a node's. Set %s: Local"
              .formatted(POLICY));
    }
  }

  private static void nodePortHost(ClientServiceSpec service, ValidationReport report) {
    var each = service.perMember();
    if (service.externalTrafficPolicy() == TrafficPolicy.LOCAL
        && each != null
        && each.type() == ServiceType.NODE_PORT
        && each.host() != null
        && !each.host().contains("{member}")) {
      report.warn(
          PER_MEMBER + ".host",
          "is the same for all members, but with externalTrafficPolicy: Local a node port answers"
              + " only on the member's own node. Use a name such as {member}.example.com that"
              + " resolves to that node");
    }
  }
}
