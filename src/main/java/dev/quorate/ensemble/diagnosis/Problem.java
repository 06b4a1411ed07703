package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.rule.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A diagnosed problem of a member or of the ensemble, as it is reported to users. The text does not
 * change while the problem stays the same.
 *
 * @param rule the rule's id, for example {@code D11}
 * @param reason the rule's name, for example {@code SlowLogDisk}
 * @param member the name of the affected pod, or empty for the whole ensemble
 * @param since when the problem was first seen
 * @param message the symptom and its evidence
 * @param remedy how to fix the problem
 * @param command the command to run next
 * @param runbook the file path of the rule's runbook
 * @param consequenceOf the name of the rule that explains this problem, or empty for a root cause
 * @param clients the addresses of the clients that the message lists
 */
public record Problem(
    String rule,
    String reason,
    Severity level,
    Optional<String> member,
    Instant since,
    String message,
    String remedy,
    String command,
    String runbook,
    Optional<String> consequenceOf,
    List<String> clients) {}
