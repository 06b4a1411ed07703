package dev.quorate.scenario;

import dev.quorate.local.api.request.ApiRequest;
import dev.quorate.local.api.rest.FaultInjector;
import dev.quorate.testing.OperatorJvm;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/** Defines when an operator process is killed without warning. */
public sealed interface CrashTrigger {

  long POLL_INTERVAL_NANOS = 2_000_000;

  /**
   * Kills the operator at its given write. The API server applies that write, but the operator
   * never receives the response.
   */
  record AfterWrite(int number) implements CrashTrigger {}

  /** Kills the operator the given time after its start, whatever it is doing. */
  record AfterDelay(Duration time) implements CrashTrigger {}

  /** Kills the operator as soon as a member's disk shows a newly committed configuration. */
  record AfterReconfiguration() implements CrashTrigger {}

  /**
   * Returns a random write or delay that is early enough to hit an operator that still has work to
   * do.
   */
  static CrashTrigger pickRandom(RandomGenerator random) {
    return random.nextBoolean()
        ? new AfterWrite(random.nextInt(1, 12))
        : new AfterDelay(Duration.ofMillis(random.nextLong(4_000)));
  }

  /**
   * Starts an operator that is killed by this trigger, unless it reaches the steady state first.
   */
  default OperatorJvm startOperator(RunningCluster cluster, String ensemble) {
    cluster.local().api().faultInjector().clear();
    return switch (this) {
      case AfterDelay(Duration time) -> {
        var operator = cluster.startOperator();
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
            .execute(operator::close);
        yield operator;
      }
      case AfterReconfiguration _ -> {
        var liveMembers = cluster.liveMembers(ensemble);
        int versions = liveMembers.configVersions(ensemble + "-0").size();
        var operator = cluster.startOperator();
        Thread.ofVirtual()
            .start(() -> {
              while (operator.isAlive()
                  && liveMembers.configVersions(ensemble + "-0").size() == versions) {
                LockSupport.parkNanos(POLL_INTERVAL_NANOS);
              }
              operator.close();
            });
        yield operator;
      }
      case AfterWrite(int number) -> {
        var writes = new AtomicInteger();
        cluster
            .local()
            .api()
            .faultInjector()
            .inject(
                request -> isWrite(request) && writes.incrementAndGet() == number,
                new FaultInjector.Fault.ApplyThen(() -> cluster.operator().close()));
        yield cluster.startOperator();
      }
    };
  }

  /**
   * Dry runs do not count. They change nothing, so an operator that is killed at one would repeat
   * it indefinitely.
   */
  private static boolean isWrite(ApiRequest request) {
    return request.isWrite()
        && request.queryParameters().get("dryRun").isEmpty()
        && !request.resource().equals("leases")
        && request.http().header("user-agent").filter("quorate"::equals).isPresent();
  }
}
