package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.ensemble.diagnosis.rule.Evaluation.Match;
import dev.quorate.ensemble.diagnosis.rule.LoginFailureAdvice;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.sample.LogEvidence;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import java.time.Instant;
import java.util.Optional;

/**
 * A diagnostic rule that currently fires for a member or for the ensemble, with its evidence.
 *
 * @param member empty if the rule fires for the whole ensemble
 */
record FiringRule(DiagnosticRule rule, Optional<MemberId> member, Instant since, Match match) {

  boolean isOutage() {
    return rule.name().equals(DiagnosticRules.NO_QUORUM);
  }

  Severity severity() {
    return match.severity().mostSevere(rule.severity());
  }

  /**
   * Builds the problem that is reported to users.
   *
   * @param log what the member's log shows; it adds to the evidence, and can name the cause
   */
  Problem toProblem(ResourceNames resourceNames, Optional<FiringRule> cause, LogEvidence log) {
    var logged = log.evidenceFor(rule.name()).map(lines -> "; " + lines.describe());
    var evidence = match.evidence() + logged.orElse("");
    var pod = member.map(resourceNames::pod);
    var advice =
        match
            .adviceOverride()
            .or(() -> log.signatureFor(rule.name()).flatMap(LoginFailureAdvice::of))
            .map(rule.advice()::withOverride)
            .orElse(rule.advice())
            .withNames(
                resourceNames.namespace(),
                resourceNames.cluster(),
                pod.orElse(resourceNames.cluster()));
    return new Problem(
        rule.id(),
        rule.name(),
        severity(),
        pod,
        since,
        "%s %s (%s)".formatted(pod.orElse("The ensemble"), advice.symptom(), evidence),
        advice.remedy(),
        advice.command(),
        rule.runbookPath(),
        cause.map(firing -> firing.rule().name()),
        match.clients());
  }
}
