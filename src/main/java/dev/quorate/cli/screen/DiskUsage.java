package dev.quorate.cli.screen;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LiveMember;
import dev.quorate.cli.cluster.VolumeSizes;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Tone;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The disk usage of a member's fullest volume. It is a lower bound, because it covers only the
 * files that ZooKeeper itself counts.
 *
 * @param size the capacity of the volume in bytes; empty if unknown
 */
public record DiskUsage(double used, OptionalDouble size) {
  private static final double WARNING_RATIO = 0.75;
  private static final double CRITICAL_RATIO = 0.9;

  public static Optional<DiskUsage> of(LiveMember member, VolumeSizes sizes) {
    if (member.data().isEmpty() && member.log().isEmpty()) {
      return Optional.empty();
    }
    double data = member.data().orElse(0);
    double log = member.log().orElse(0);
    // Without a separate log volume, ZooKeeper counts the same directory twice.
    return sizes.log().isEmpty()
        ? Optional.of(new DiskUsage(Math.max(data, log), sizes.data()))
        : Stream.of(new DiskUsage(data, sizes.data()), new DiskUsage(log, sizes.log()))
            .max((a, b) -> Double.compare(a.usedRatio(), b.usedRatio()));
  }

  public static Optional<DiskUsage> of(ClusterFacts facts, String pod) {
    var sizes = facts.volumes().getOrDefault(pod, VolumeSizes.UNKNOWN);
    return facts.liveMember(pod).flatMap(member -> of(member, sizes));
  }

  private double usedRatio() {
    return size.isPresent() ? used / size.getAsDouble() : 0;
  }

  public Tone tone() {
    if (usedRatio() > CRITICAL_RATIO) {
      return Tone.BAD;
    }
    return usedRatio() > WARNING_RATIO ? Tone.WARNING : Tone.PLAIN;
  }

  public String describe() {
    String usedText = HumanFormat.bytes(used);
    return size.isPresent() ? usedText + " of " + HumanFormat.bytes(size.getAsDouble()) : usedText;
  }
}
