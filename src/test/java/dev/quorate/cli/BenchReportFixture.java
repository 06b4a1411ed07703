package dev.quorate.cli;

import dev.quorate.cli.bench.BenchReport;
import dev.quorate.cli.bench.BenchScreen;
import dev.quorate.cli.bench.LatencyRecorder;
import dev.quorate.cli.bench.LatencyRecorder.Request;
import dev.quorate.cli.bench.RequestSchedule;
import dev.quorate.cli.bench.Workload;
import dev.quorate.cli.text.ColorMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Builds the report of a simulated benchmark run with deterministic latencies. */
final class BenchReportFixture {
  private final Workload workload;
  private final List<String> stopReasons = new ArrayList<>();
  private final List<String> leftovers = new ArrayList<>();
  private boolean slow;
  private long warmUpEnd;
  private double durationSeconds;

  private BenchReportFixture(Workload workload) {
    this.workload = workload;
    this.durationSeconds = workload.seconds();
  }

  static BenchReportFixture of(Workload workload) {
    return new BenchReportFixture(workload);
  }

  BenchReportFixture stoppedAfter(double seconds, String reason) {
    durationSeconds = seconds;
    stopReasons.add(reason);
    return this;
  }

  BenchReportFixture withLeftover(String message) {
    leftovers.add(message);
    return this;
  }

  /** Simulates a single client and responses that are too slow for the requested rate. */
  BenchReportFixture withSlowResponses() {
    slow = true;
    return this;
  }

  /** Simulates clients that are busy with the warm-up requests until the end of the run. */
  BenchReportFixture withUnfinishedWarmUp() {
    warmUpEnd = Long.MAX_VALUE;
    return this;
  }

  List<String> screen() {
    return BenchScreen.of(report(), ColorMode.PLAIN);
  }

  BenchReport report() {
    var requestSchedule = new RequestSchedule(workload, 0);
    var recorder = new LatencyRecorder(requestSchedule.measurementStart(), workload.seconds());
    long planned = (long) (durationSeconds * workload.rate());
    requests(requestSchedule, planned).forEach(recorder::add);
    Map<String, Integer> clients = new TreeMap<>();
    for (int i = 0; i < workload.clients(); i++) {
      clients.merge("zk-" + i % 3, 1, Integer::sum);
    }
    return new BenchReport(
        "ns",
        "zk",
        workload,
        clients,
        durationSeconds,
        planned,
        recorder.readStats(durationSeconds),
        recorder.writeStats(durationSeconds),
        recorder.latencyBuckets(),
        recorder.timeline(durationSeconds),
        stopReasons,
        leftovers);
  }

  private List<Request> requests(RequestSchedule requestSchedule, long planned) {
    List<Request> requests = new ArrayList<>();
    long clientFreeAt = warmUpEnd;
    for (long i = 0; i < planned && clientFreeAt < requestSchedule.end(); i++) {
      var request = request(requestSchedule, i, slow ? clientFreeAt : 0);
      clientFreeAt = request.end();
      requests.add(request);
    }
    return requests;
  }

  /** Writes take twice as long as reads, and a few requests stall. */
  private Request request(RequestSchedule requestSchedule, long number, long clientFreeAt) {
    long due = requestSchedule.dueTime(number + workload.rate());
    boolean isWrite = requestSchedule.isWrite(number);
    long micros = 900 + number * 7919 % 2400 + (number % 1000 == 700 ? 31_000 : 0);
    long latency = TimeUnit.MICROSECONDS.toNanos(micros) * (isWrite ? 2 : 1) * (slow ? 3 : 1);
    long sent = Math.max(due, clientFreeAt);
    boolean isLast =
        !stopReasons.isEmpty() && number == (long) (durationSeconds * workload.rate()) - 1;
    return new Request(isWrite, due, sent, sent + latency, !isLast);
  }
}
