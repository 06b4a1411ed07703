package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.zookeeper.fourletter.ConfReport;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/**
 * Computes the usage of a member's fullest volume, in percent. It uses the file sizes that
 * ZooKeeper reports in {@code conf}, which include preallocated space.
 */
final class VolumeUsage {
  private VolumeUsage() {}

  static OptionalDouble highestPercent(ObservedState state, MemberId id, ServerReport report) {
    var data =
        percentUsed(report.number(ConfReport.DATA_SIZE), capacity(state, id, MemberMount.DATA));
    var log =
        percentUsed(report.number(ConfReport.LOG_SIZE), capacity(state, id, MemberMount.DATALOG));
    return DoubleStream.concat(data, log).max();
  }

  private static DoubleStream percentUsed(OptionalDouble bytes, Optional<Double> capacity) {
    return capacity.stream()
        .flatMapToDouble(total -> bytes.stream().map(used -> 100 * used / total));
  }

  private static Optional<Double> capacity(
      ObservedState state, MemberId id, MemberMount memberMount) {
    return state.statefulSets().values().stream()
        .flatMap(set -> set.volumes().stream())
        .filter(
            volume -> volume.member().equals(id) && volume.template().equals(memberMount.volume()))
        .flatMap(volume -> volume.capacity().stream())
        .map(Quantity::getNumericalAmount)
        .map(Number::doubleValue)
        .filter(total -> total > 0)
        .findFirst();
  }
}
