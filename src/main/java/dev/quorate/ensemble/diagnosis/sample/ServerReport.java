package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The metrics and settings that one ZooKeeper server reported for the diagnosis, beyond what a
 * reconciliation needs.
 *
 * @param settings the effective settings from the {@code conf} command, by their zoo.cfg keys, or
 *     empty if unknown
 */
public record ServerReport(MetricValues metrics, Optional<Map<String, String>> settings) {
  /** The server did not respond. */
  public static final ServerReport EMPTY = new ServerReport(MetricValues.NONE, Optional.empty());

  /** Values that could not be read are unknown. */
  public static ServerReport of(MemberReports reports) {
    return new ServerReport(
        reports.mntr() instanceof ParsedResponse.Report<MntrReport>(MntrReport mntr)
            ? MetricValues.of(mntr)
            : MetricValues.NONE,
        reports.conf() instanceof ParsedResponse.Report<ConfReport>(ConfReport conf)
            ? Optional.of(conf.settings())
            : Optional.empty());
  }

  /** Returns a numeric setting, or empty if it is unknown. */
  OptionalDouble number(String key) {
    return settings.isPresent() ? ConfReport.number(settings.get(), key) : OptionalDouble.empty();
  }
}
