package dev.quorate.application;

import dev.quorate.api.QuotaEnforcement;
import dev.quorate.api.QuotaSpec;
import dev.quorate.application.tree.DesiredQuota;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.validation.context.QuantityParser;
import dev.quorate.model.ConditionValue;
import dev.quorate.zookeeper.TreeQuota;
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
    var violation =
        validateNodes(spec)
            .or(() -> validateBytes(spec))
            .or(() -> validateEnforcement(spec, ensemble));
    return violation
        .<DesiredQuota>map(DesiredQuota.Invalid::new)
        .or(() -> competitors.findQuotaConflict().map(DesiredQuota.Conflicting::new))
        .orElseGet(() -> new DesiredQuota.Limited(toLimits(spec)));
  }

  private static Optional<ConditionValue> validateNodes(QuotaSpec spec) {
    return spec.nodes() != null && spec.nodes() < 1
        ? Optional.of(
            ConditionValue.invalidSpec(
                ("spec.quota.nodes: %d is too small, because the znode at spec.path also counts; use"
                        + " an integer of at least 1")
                    .formatted(spec.nodes())))
        : Optional.empty();
  }

  private static Optional<ConditionValue> validateBytes(QuotaSpec spec) {
    return spec.bytes() != null && parseBytes(spec).isEmpty()
        ? Optional.of(
            ConditionValue.invalidSpec(
                ("spec.quota.bytes: \"%s\" is not a valid size; use a quantity of at least 1 byte"
                        + " without a fraction of a byte, such as 100Mi")
                    .formatted(spec.bytes())))
        : Optional.empty();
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

  private static Optional<ConditionValue> validateEnforcement(
      QuotaSpec spec, CachedEnsemble ensemble) {
    return spec.enforcement() == QuotaEnforcement.HARD
            && !"true".equals(ensemble.ensemble().config().get("enforceQuota"))
        ? Optional.of(
            ConditionValue.invalidSpec(
                "spec.quota.enforcement: Hard requires spec.config: {enforceQuota: \"true\"} in the"
                    + " ZookeeperCluster; set that key, or use Soft"))
        : Optional.empty();
  }

  private static TreeQuota toLimits(QuotaSpec spec) {
    return new TreeQuota(
        spec.nodes() == null ? OptionalLong.empty() : OptionalLong.of(spec.nodes()),
        parseBytes(spec)
            .map(BigDecimal::longValueExact)
            .map(OptionalLong::of)
            .orElseGet(OptionalLong::empty),
        spec.enforcement() == QuotaEnforcement.HARD);
  }
}
