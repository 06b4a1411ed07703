package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.zookeeper.fourletter.MemberReports;
import java.util.Optional;

/**
 * The result of sending all four-letter word commands of a probe to one member.
 *
 * @param facts the part that reconciliation uses
 * @param reports the responses to all commands; empty if the pod has no IP address
 */
public record MemberProbeResult(Probed<ServerFacts> facts, Optional<MemberReports> reports) {}
