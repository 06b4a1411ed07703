package dev.quorate.cli.console;

import static j2html.TagCreator.div;
import static j2html.TagCreator.figcaption;
import static j2html.TagCreator.figure;
import static j2html.TagCreator.li;
import static j2html.TagCreator.span;
import static j2html.TagCreator.tag;
import static j2html.TagCreator.ul;

import dev.quorate.cli.console.RequestHistory.Point;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.model.Durations;
import j2html.tags.DomContent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/**
 * An SVG line chart with one line per member and labels at the ends of both axes. The latest values
 * are shown below it as text.
 *
 * @param unit the suffix of the latest values
 * @param absentText the text for a member that has no latest value
 * @param value extracts the plotted value from a point
 */
record Plot(String title, String unit, String absentText, Function<Point, OptionalDouble> value) {
  private static final int WIDTH = 600;
  private static final int HEIGHT = 120;
  private static final int TEN = 10;

  /**
   * Points that are further apart are not connected, because the values between them are unknown.
   */
  private static final Duration MAX_GAP = Duration.ofSeconds(20);

  /**
   * The minimum length of the time axis, so that a line that has just started is not stretched to
   * the full width.
   */
  private static final Duration MIN_TIME_SPAN = Duration.ofMinutes(1);

  /** Renders the chart for the time up to now. */
  DomContent render(Map<String, List<Point>> history, Instant now) {
    double max =
        history.values().stream()
            .flatMap(List::stream)
            .map(value)
            .flatMapToDouble(OptionalDouble::stream)
            .max()
            .orElse(0);
    double axisMax = roundUpAxisMax(max);
    var timeSpan =
        history.values().stream()
            .map(points -> Duration.between(points.getFirst().time(), now))
            .reduce(MIN_TIME_SPAN, Durations::max);
    var chart =
        tag("svg")
            .attr("viewBox", "0 0 %d %d".formatted(WIDTH, HEIGHT))
            .attr("preserveAspectRatio", "none")
            .attr("aria-hidden", "true");
    var legend = ul();
    history.forEach((pod, points) -> {
      var style = "member" + legend.getNumChildren();
      chart.with(
          tag("path").attr("class", style).attr("d", svgPath(points, now, timeSpan, axisMax)));
      legend.with(li(pod + " " + formatLatest(points)).withClass(style));
    });
    return figure(
        figcaption(title),
        div(
                span(HumanFormat.number(axisMax)).withClass("top"),
                span("0").withClass("bottom"),
                chart,
                span(HumanFormat.duration(timeSpan) + " ago").withClass("start"),
                span("now").withClass("end"))
            .withClass("plot"),
        legend);
  }

  private String formatLatest(List<Point> points) {
    if (points.getLast().perSecond().isEmpty()) {
      return "unknown";
    }
    var latest = value.apply(points.getLast());
    return latest.isPresent() ? HumanFormat.number(latest.getAsDouble()) + unit : absentText;
  }

  /** Rounds up to 1, 2 or 5 times a power of ten. */
  private static double roundUpAxisMax(double max) {
    double step = Math.pow(TEN, Math.floor(Math.log10(Math.max(max, 1))));
    return DoubleStream.of(1, 2, 5, TEN)
        .map(factor -> factor * step)
        .filter(axisMax -> axisMax >= max)
        .findFirst()
        .orElse(max);
  }

  private String svgPath(List<Point> points, Instant now, Duration timeSpan, double axisMax) {
    var path = new StringBuilder();
    Instant previousTime = null;
    for (Point point : points) {
      var plotted = value.apply(point);
      if (plotted.isEmpty()) {
        previousTime = null;
        continue;
      }
      boolean isConnected =
          previousTime != null && previousTime.plus(MAX_GAP).isAfter(point.time());
      double age = (double) Duration.between(point.time(), now).toMillis() / timeSpan.toMillis();
      double x = WIDTH * (1 - age);
      double y = HEIGHT * (1 - plotted.getAsDouble() / axisMax);
      path.append(String.format(Locale.ROOT, "%s%.1f %.1f", isConnected ? "L" : "M", x, y));
      previousTime = point.time();
    }
    return path.toString();
  }
}
