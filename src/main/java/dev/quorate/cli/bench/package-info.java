/**
 * The bounded load of {@code kubectl zk bench}, and the health checks before and during a run.
 * Start with {@link BenchRun}. This is the only load that Quorate generates: the performance probe
 * uses the same client, a {@link dev.quorate.zookeeper.session.MeasuringSession}, but sends only
 * one round of requests per interval.
 */
package dev.quorate.cli.bench;
