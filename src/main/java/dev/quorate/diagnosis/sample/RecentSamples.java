package dev.quorate.diagnosis.sample;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The newest moment, and enough of the ten minutes before it to see what changes and how fast: one
 * moment a minute and those in which a process told its first figures, each a few kilobytes.
 *
 * @param past oldest first
 */
public record RecentSamples(EnsembleSample now, List<EarlierSample> past) {
  private static final Duration APART = Duration.ofMinutes(1);
  private static final Duration LONGEST = Duration.ofMinutes(11);

  /** Moments are not exactly a minute apart. */
  private static final Duration SLACK = Duration.ofSeconds(20);

  public RecentSamples {
    past = List.copyOf(past);
  }

  /** There is nothing to compare with yet. */
  public static RecentSamples first(EnsembleSample sample) {
    return new RecentSamples(sample, List.of());
  }

  /** One more moment; a moment that is not later than the newest changes nothing. */
  public RecentSamples next(EnsembleSample sample) {
    if (!sample.at().isAfter(now.at())) {
      return this;
    }
    List<EarlierSample> kept = new ArrayList<>(past);
    var moment = EarlierSample.of(now);
    if (kept.isEmpty() || isDue(kept.getLast()) || moment.tellsFirst(kept.getLast())) {
      kept.add(moment);
    }
    kept.removeIf(then -> then.at().plus(LONGEST).isBefore(sample.at()));
    return new RecentSamples(sample, kept);
  }

  private boolean isDue(EarlierSample last) {
    return !now.at().isBefore(last.at().plus(APART));
  }

  /**
   * What is still known of that time, the oldest moment first; where looks are farther apart, the
   * last one before this.
   */
  private Stream<EarlierSample> within(Duration window) {
    Instant from = now.at().minus(window).minus(SLACK);
    var known = past.stream().filter(moment -> !moment.at().isBefore(from)).toList();
    return known.isEmpty() ? past.stream().skip(Math.max(0, past.size() - 1L)) : known.stream();
  }

  /** How much it has grown since when. */
  private record Growth(double amount, EarlierSample since) {}

  /**
   * Since the oldest moment in which the same process told that figure: a member that has just
   * begun is not compared with the time before.
   */
  private Optional<Growth> grown(MemberSample member, Figure figure, Duration window) {
    return within(window).flatMap(moment -> grown(member, figure, moment).stream()).findFirst();
  }

  private static Optional<Growth> grown(MemberSample member, Figure figure, EarlierSample moment) {
    var growth =
        sameProcess(member, moment)
            .map(then -> member.figures().growthOf(figure, then.figures()))
            .orElse(OptionalDouble.empty());
    return growth.isPresent()
        ? Optional.of(new Growth(growth.getAsDouble(), moment))
        : Optional.empty();
  }

  private static Optional<EarlierSample.Member> sameProcess(
      MemberSample member, EarlierSample moment) {
    return Optional.ofNullable(moment.members().get(member.id()))
        .filter(then -> then.isSameProcess(member));
  }

  /**
   * How much a figure of a member has grown in that time, or in what is known of it; empty when it
   * is unknown, and when its process has begun anew.
   */
  public OptionalDouble growth(MemberSample member, Figure figure, Duration window) {
    return grown(member, figure, window)
        .map(growth -> OptionalDouble.of(growth.amount()))
        .orElse(OptionalDouble.empty());
  }

  /** The same, in each second. */
  public OptionalDouble rate(MemberSample member, Figure figure, Duration window) {
    return grown(member, figure, window)
        .map(growth -> OptionalDouble.of(growth.amount() / seconds(growth.since().at(), now.at())))
        .orElse(OptionalDouble.empty());
  }

  /** The same between two moments of the past; empty when there is no time between them. */
  public OptionalDouble rateBetween(
      MemberSample member, Figure figure, Duration from, Duration to) {
    var all = grown(member, figure, from);
    var last = grown(member, figure, to);
    if (all.isEmpty() || last.isEmpty()) {
      return OptionalDouble.empty();
    }
    double seconds = seconds(all.get().since().at(), last.get().since().at());
    return seconds > 0
        ? OptionalDouble.of((all.get().amount() - last.get().amount()) / seconds)
        : OptionalDouble.empty();
  }

  /** How much several figures have grown together, of those that are known. */
  public OptionalDouble growthOfAll(MemberSample member, Duration window, Figure... figures) {
    var known =
        Stream.of(figures)
            .map(figure -> growth(member, figure, window))
            .flatMapToDouble(OptionalDouble::stream)
            .summaryStatistics();
    return known.getCount() == 0 ? OptionalDouble.empty() : OptionalDouble.of(known.getSum());
  }

  /**
   * What one of them took on average in that time; 0 when there were fewer than so many: nothing is
   * not slow, and one that is says little.
   */
  public OptionalDouble average(
      MemberSample member, Figure sum, Figure count, Duration window, int least) {
    var total = growth(member, sum, window);
    var many = growth(member, count, window);
    if (many.isPresent() && many.getAsDouble() < least) {
      return OptionalDouble.of(0);
    }
    return total.isPresent() && many.isPresent()
        ? OptionalDouble.of(total.getAsDouble() / many.getAsDouble())
        : OptionalDouble.empty();
  }

  /**
   * The same of what happens one after the other, in milliseconds; empty when it would have taken
   * longer than the time in which it was counted.
   */
  public OptionalDouble averageInTurn(
      MemberSample member, Figure sum, Figure count, Duration window) {
    return grown(member, sum, window).filter(g -> g.amount() > millis(g.since().at())).isPresent()
        ? OptionalDouble.empty()
        : average(member, sum, count, window, 1);
  }

  private long millis(Instant since) {
    return Duration.between(since, now.at()).toMillis();
  }

  /** How many members have begun to serve since the moment from which that growth is counted. */
  public long begunDuring(MemberSample member, Figure figure, Duration window) {
    return grown(member, figure, window).stream()
        .flatMap(
            growth -> now.members().values().stream().filter(m -> hasBegunSince(m, growth.since())))
        .count();
  }

  /** In another process, or it was not serving yet in this one. */
  private static boolean hasBegunSince(MemberSample member, EarlierSample then) {
    return sameProcess(member, then).filter(m -> !m.figures().equals(Figures.NONE)).isEmpty();
  }

  /** The elections since the oldest sample that had a leader; empty without a leader. */
  public OptionalLong elections() {
    var epoch = EarlierSample.epoch(now);
    var before = past.stream().flatMapToLong(then -> then.epoch().stream()).findFirst();
    return epoch.isEmpty() || before.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, epoch.getAsLong() - before.getAsLong()));
  }

  /** How many of those elections the operator has caused. */
  public long plannedElections() {
    long epoch = EarlierSample.epoch(now).orElse(0);
    long before = epoch - elections().orElse(0);
    return now.planned().stream().filter(e -> before < e && e <= epoch).count();
  }

  /** What the same process told first in that time. */
  public OptionalDouble earlier(MemberSample member, Figure figure, Duration window) {
    return within(window)
        .flatMap(moment -> sameProcess(member, moment).stream())
        .flatMapToDouble(then -> then.figures().get(figure).stream())
        .findFirst();
  }

  /** The member at the oldest moment of that time in which it was in the same pod. */
  public Optional<EarlierSample.Member> inSamePod(MemberSample member, Duration window) {
    return within(window)
        .flatMap(moment -> Optional.ofNullable(moment.members().get(member.id())).stream())
        .filter(then -> then.podUid().equals(member.podUid()))
        .findFirst();
  }

  private static double seconds(Instant from, Instant to) {
    return Duration.between(from, to).toMillis() / 1000.0;
  }
}
