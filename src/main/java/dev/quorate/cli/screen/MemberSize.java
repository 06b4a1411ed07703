package dev.quorate.cli.screen;

import dev.quorate.ensemble.diagnosis.sample.MetricValues;
import dev.quorate.ensemble.observe.ServerFactsReader;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.model.DataSize;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.MntrGauge;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a member reports about the amount of its data, and the settings that must fit that amount.
 *
 * @param initLimit the effective value, in ticks
 */
public record MemberSize(
    DataSize data,
    ServerFacts.Serving server,
    long initLimit,
    long tickMillis,
    MetricValues metrics) {

  /** Returns the sizes of the members that have answered. */
  public static List<MemberSize> ofAll(Map<String, Probed<MemberReports>> reports) {
    return reports.values().stream()
        .flatMap(member -> member.ifKnown().flatMap(MemberSize::of).stream())
        .toList();
  }

  /** Returns empty unless the member serves and has answered all three commands. */
  public static Optional<MemberSize> of(MemberReports reports) {
    if (reports.mntr() instanceof ParsedResponse.Report<MntrReport>(var mntr)
        && reports.conf() instanceof ParsedResponse.Report<ConfReport>(var conf)
        && ServerFactsReader.read(reports)
            instanceof Probed.Known<ServerFacts>(ServerFacts.Serving serving)) {
      var data =
          new DataSize(
              mntr.count(MntrGauge.ZNODE_COUNT).orElse(0),
              mntr.count(MntrGauge.APPROXIMATE_DATA_SIZE).orElse(0),
              mntr.count(MntrGauge.WATCH_COUNT).orElse(0));
      long initLimit = (long) ConfReport.number(conf.settings(), "initLimit").orElse(0);
      return Optional.of(
          new MemberSize(data, serving, initLimit, conf.tickTime(), MetricValues.of(mntr)));
    }
    return Optional.empty();
  }
}
