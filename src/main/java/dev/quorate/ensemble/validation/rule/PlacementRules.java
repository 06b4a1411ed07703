package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.PodSettingsSpec;
import dev.quorate.ensemble.validation.context.LabelSelectors;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Warns about pod affinity, anti-affinity and topology spread rules that select no member.
 * Kubernetes accepts such a rule, and may then put all voters on one node.
 */
public final class PlacementRules {
  private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";
  private static final String MAY_BE_INTENDED =
      ". This may be intended if the rule is about other workloads";

  private final String cluster;
  private final String namespace;

  /** The labels of the pods whose placement rules are checked. */
  private final MemberLabels ownLabels;

  /** The labels of the pods of each role, starting with {@link #ownLabels}. */
  private final List<MemberLabels> members;

  private final ValidationReport report;

  private PlacementRules(
      ValidationInput input, List<MemberLabels> members, ValidationReport report) {
    this.cluster = input.metadata().getName();
    this.namespace = SpecValues.orDefault(input.metadata().getNamespace(), "default");
    this.ownLabels = members.getFirst();
    this.members = members;
    this.report = report;
  }

  public static void checkSelectorsMatchMembers(ValidationInput input, ValidationReport report) {
    var spec = input.spec();
    var observerPod = spec.observers().pod();
    var voters = MemberLabels.of(input, Role.VOTER, spec.pod());
    var observers =
        MemberLabels.of(input, Role.OBSERVER, SpecValues.orDefault(observerPod, spec.pod()));
    var members = spec.observers().replicas() > 0 ? List.of(voters, observers) : List.of(voters);
    new PlacementRules(input, members, report).check("spec.pod", spec.pod());
    if (observerPod != null) {
      new PlacementRules(input, List.of(observers, voters), report)
          .check("spec.observers.pod", observerPod);
    }
  }

  private void check(String field, PodSettingsSpec pod) {
    var affinity = SpecValues.orDefault(pod.affinity(), new Affinity());
    var antiAffinity = affinity.getPodAntiAffinity();
    if (antiAffinity != null) {
      forEachTerm(
          field + ".affinity.podAntiAffinity",
          antiAffinity.getRequiredDuringSchedulingIgnoredDuringExecution(),
          antiAffinity.getPreferredDuringSchedulingIgnoredDuringExecution(),
          this::checkTerm);
    }
    var podAffinity = affinity.getPodAffinity();
    if (podAffinity != null) {
      forEachTerm(
          field + ".affinity.podAffinity",
          podAffinity.getRequiredDuringSchedulingIgnoredDuringExecution(),
          podAffinity.getPreferredDuringSchedulingIgnoredDuringExecution(),
          this::checkAffinityTerm);
    }
    forEachItem(
        field + ".topologySpreadConstraints",
        pod.topologySpreadConstraints(),
        this::checkSpreadConstraint);
  }

  private static void forEachTerm(
      String field,
      List<PodAffinityTerm> required,
      List<WeightedPodAffinityTerm> preferred,
      BiConsumer<String, PodAffinityTerm> check) {
    forEachItem(field + ".requiredDuringSchedulingIgnoredDuringExecution", required, check);
    forEachItem(
        field + ".preferredDuringSchedulingIgnoredDuringExecution",
        preferred,
        (path, weighted) ->
            Optional.ofNullable(weighted.getPodAffinityTerm())
                .ifPresent(term -> check.accept(path + ".podAffinityTerm", term)));
  }

  private static <T> void forEachItem(String field, List<T> list, BiConsumer<String, T> check) {
    var items = SpecValues.listOrEmpty(list);
    for (int i = 0; i < items.size(); i++) {
      check.accept(field + "[" + i + "]", items.get(i));
    }
  }

  /**
   * The operator fills in a missing selector for anti-affinity and topology spread, but not for
   * affinity.
   */
  private void checkAffinityTerm(String field, PodAffinityTerm term) {
    if (term.getLabelSelector() == null) {
      report.warn(field + ".labelSelector", "is missing, so the rule matches no pod. " + remedy());
    } else {
      checkTerm(field, term);
    }
  }

  private void checkTerm(String field, PodAffinityTerm term) {
    if (!coversOwnNamespace(term)) {
      report.warn(
          field + (term.getNamespaceSelector() == null ? ".namespaces" : ".namespaceSelector"),
          "excludes namespace %s, so the rule matches no member. To select members, remove this field%s"
              .formatted(namespace, MAY_BE_INTENDED));
    }
    var selected = requirements(term.getLabelSelector());
    if (!checkSelector(field, selected, members)) {
      return;
    }
    checkMatchLabelKeys(field, term.getMatchLabelKeys());
    var narrowed = new ArrayList<>(selected);
    narrowed.addAll(fromOwnLabels(term.getMatchLabelKeys(), "In"));
    narrowed.addAll(fromOwnLabels(term.getMismatchLabelKeys(), "NotIn"));
    if (!matchesAny(narrowed, members)) {
      boolean mismatch = !SpecValues.listOrEmpty(term.getMismatchLabelKeys()).isEmpty();
      report.warn(
          field + (mismatch ? ".mismatchLabelKeys" : ".matchLabelKeys"),
          "excludes every member that labelSelector matches. To select members, remove this field"
              + MAY_BE_INTENDED);
    }
  }

  /** A constraint spreads only the pods that its selector counts. */
  private void checkSpreadConstraint(String field, TopologySpreadConstraint constraint) {
    if (checkSelector(field, requirements(constraint.getLabelSelector()), List.of(ownLabels))) {
      checkMatchLabelKeys(field, constraint.getMatchLabelKeys());
    }
  }

  private List<LabelSelectorRequirement> requirements(LabelSelector selector) {
    return LabelSelectors.requirements(
        SpecValues.orDefault(
            selector,
            new LabelSelector(List.of(), Labels.roleSelector(cluster, ownLabels.role()))));
  }

  private List<LabelSelectorRequirement> fromOwnLabels(List<String> keys, String operator) {
    return SpecValues.listOrEmpty(keys).stream()
        .filter(ownLabels.known()::containsKey)
        .map(key -> LabelSelectors.requirement(key, operator, ownLabels.known().get(key)))
        .toList();
  }

  private static boolean matchesAny(
      List<LabelSelectorRequirement> selector, List<MemberLabels> pods) {
    return pods.stream().anyMatch(pod -> selector.stream().allMatch(pod::canSatisfy));
  }

  /** Returns whether the selector matches any of the pods, and warns if it does not. */
  private boolean checkSelector(
      String field, List<LabelSelectorRequirement> selector, List<MemberLabels> pods) {
    if (matchesAny(selector, pods)) {
      return true;
    }
    var unmet =
        selector.stream()
            .filter(requirement -> !ownLabels.canSatisfy(requirement))
            .findFirst()
            .orElseThrow();
    report.warn(
        field + ".labelSelector",
        "matches no %s, because %s. %s%s"
            .formatted(
                matchesAny(selector, members) ? ownLabels.role().label() : "member",
                cause(unmet.getKey()),
                remedy(),
                MAY_BE_INTENDED));
    return false;
  }

  private String cause(String key) {
    String role = ownLabels.role().label();
    if (ownLabels.known().containsKey(key)) {
      return "%ss have the label %s=%s".formatted(role, key, ownLabels.known().get(key));
    }
    return "%ss have %s label %s"
        .formatted(role, ownLabels.has(key) ? "the" : "no", MessageValues.quote(key));
  }

  private String remedy() {
    String role = ownLabels.role().label();
    return "To select the %ss, use matchLabels: {%s: %s, %s: %s}"
        .formatted(role, Labels.CLUSTER, cluster, Labels.ROLE, role);
  }

  private void checkMatchLabelKeys(String field, List<String> keys) {
    for (String key : SpecValues.listOrEmpty(keys)) {
      if (MemberLabels.UNIQUE_PER_POD.contains(key)) {
        report.warn(
            field + ".matchLabelKeys",
            "%s differs for each pod, so the rule matches no other member. Remove the key"
                .formatted(MessageValues.quote(key)));
      } else if (!ownLabels.has(key)) {
        report.warn(
            field + ".matchLabelKeys",
            "%s has no effect, because members have no such label. Remove the key"
                .formatted(MessageValues.quote(key)));
      }
    }
  }

  /**
   * Only the name label of the namespace is known here; requirements on other labels are assumed to
   * match.
   */
  private boolean coversOwnNamespace(PodAffinityTerm term) {
    var listed = SpecValues.listOrEmpty(term.getNamespaces());
    if (listed.contains(namespace)) {
      return true;
    }
    return term.getNamespaceSelector() == null
        ? listed.isEmpty()
        : LabelSelectors.requirements(term.getNamespaceSelector()).stream()
            .filter(requirement -> NAMESPACE_NAME.equals(requirement.getKey()))
            .allMatch(requirement -> LabelSelectors.isSatisfied(requirement, namespace));
  }
}
