package dev.quorate.tenant.znode.plan;

import dev.quorate.api.QuotaEnforcement;
import dev.quorate.api.QuotaSpec;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.validation.context.QuantityParser;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.tenant.acl.DesiredQuota;
import dev.quorate.zookeeper.znode.TreeQuota;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Validates {@code spec.quota} of a ZookeeperZnode and converts it to the desired quota of its
 * subtree.
 */
final class ZnodeQuotaParser {
  private static final BigDecimal MAX_BYTES = BigDecimal.valueOf(Long.MAX_VALUE);

  private ZnodeQuotaParser() {}

  static DesiredQuota parse(QuotaSpec spec, CachedEnsemble ensemble, CompetingZnodes competitors) {
    if (spec == null) {
      return new DesiredQuota.None();
    }
    if (spec.nodes() != null && spec.nodes() < 1) {
      return invalid(
          ("spec.quota.nodes: %d is too small, because the znode at spec.path also counts; use"
                  + " an integer of at least 1")
              .formatted(spec.nodes()));
    }
    if (spec.bytes() != null && parseBytes(spec).isEmpty()) {
      return invalid(
          ("spec.quota.bytes: \"%s\" is not a valid size; use a quantity of at least 1 byte"
                  + " without a fraction of a byte, such as 100Mi")
              .formatted(spec.bytes()));
    }
    boolean isHard = spec.enforcement() == QuotaEnforcement.HARD;
    var unenforced = isHard ? checkEnforcement(ensemble) : Optional.<ConditionValue>empty();
    if (unenforced.isPresent()) {
      return new DesiredQuota.Invalid(unenforced.get());
    }
    var conflict = competitors.findQuotaConflict();
    if (conflict.isPresent()) {
      return new DesiredQuota.Conflicting(conflict.get());
    }
    var nodes = spec.nodes() == null ? OptionalLong.empty() : OptionalLong.of(spec.nodes());
    var bytes = parseBytes(spec).stream().mapToLong(BigDecimal::longValueExact).findFirst();
    return new DesiredQuota.Limited(new TreeQuota(nodes, bytes, isHard));
  }

  /** Returns why the members would not enforce a hard quota. */
  private static Optional<ConditionValue> checkEnforcement(CachedEnsemble ensemble) {
    if (!"true".equals(ensemble.ensemble().config().get("enforceQuota"))) {
      return Optional.of(
          ConditionValue.invalidSpec(
              "spec.quota.enforcement: Hard requires spec.config: {enforceQuota: \"true\"} in the"
                  + " ZookeeperCluster; set that key, or use Soft"));
    }
    return ensemble.running().enforcesQuotas()
        ? Optional.empty()
        : Optional.of(
            ensemble.waitForRestart(
                "with enforceQuota, which spec.quota.enforcement: Hard requires"));
  }

  private static DesiredQuota invalid(String message) {
    return new DesiredQuota.Invalid(ConditionValue.invalidSpec(message));
  }

  /**
   * Accepts only positive integers: servers treat a negative limit as no limit and do not support
   * fractions.
   */
  private static Optional<BigDecimal> parseBytes(QuotaSpec spec) {
    return QuantityParser.parse(spec.bytes() == null ? null : spec.bytes().strip())
        .filter(bytes -> bytes.compareTo(BigDecimal.ONE) >= 0 && bytes.compareTo(MAX_BYTES) <= 0)
        .filter(bytes -> bytes.stripTrailingZeros().scale() <= 0);
  }
}
