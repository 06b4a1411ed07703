package dev.quorate.cli.adopt;

import dev.quorate.cli.adopt.manifest.AdoptionManifest;
import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourceLayout;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.VersionTable;
import dev.quorate.ensemble.validation.rule.OriginRules;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of {@code adopt check}.
 *
 * @param blockers what must change before the takeover starts
 * @param policiesToAdd the NetworkPolicies that remove a blocker, as YAML
 * @param warnings what does not prevent the takeover, but needs the user's attention
 */
public record AdoptionCheck(
    SourceEnsemble source,
    AdoptionMode mode,
    AdoptionManifest manifest,
    List<String> blockers,
    String policiesToAdd,
    List<String> warnings) {
  private static final String FIELDS_WITH_OWN_BLOCKERS =
      "spec\\.(replicas|firstServerId|migrateFrom|adopt|sasl|tls)\\b.*";

  /**
   * Evaluates a source without any further request.
   *
   * @param image the image of the members; empty for the operator's default
   */
  public static AdoptionCheck of(
      SourceEnsemble source,
      AdoptionMode mode,
      String image,
      KubernetesSerialization json,
      Instant now) {
    var tables = ValidationTables.fromClasspath();
    var manifest = AdoptionManifest.of(source, mode, image, tables, json);
    if (mode.isOffline()) {
      String reason =
          "%s To migrate the source, %s."
              .formatted(mode.offlineReason().orElseThrow(), AdoptionBlockers.IMPORT_OFFLINE);
      return new AdoptionCheck(source, mode, manifest, List.of(reason), "", List.of());
    }
    var blockers = new ArrayList<>(AdoptionBlockers.of(source, mode));
    // With blockers, some fields are incomplete for a reason that is already listed.
    boolean isComplete = blockers.isEmpty();
    manifest.violations().stream()
        .filter(violation -> isComplete || !violation.field().matches(FIELDS_WITH_OWN_BLOCKERS))
        .forEach(violation ->
            blockers.add("The operator would reject the manifest: " + violation.message() + "."));
    if (source.credentials().problems().isEmpty() && mode.inPlace()) {
      blockers.addAll(SecurityBlockers.ofSecrets(source, manifest, now));
    }
    List<String> warnings = new ArrayList<>();
    findLayoutWarning(source, mode).ifPresent(warnings::add);
    findBlockedRelease(source.versions(), tables.versions())
        .ifPresent(problem ->
            warnings.add(
                problem
                    + " Restarts can trigger the bug, so give a newer image to adopt prepare and adopt rollback with --image."));
    findLogGapWarning(source, mode).ifPresent(warnings::add);
    warnings.addAll(tlsWarnings(source));
    String policies = "";
    if (source.objects().isPresent()) {
      warnings.addAll(source.objects().get().owner().describe());
      findRollbackWarning(source, mode).ifPresent(warnings::add);
      SourceNameRedirector.findPortProblem(SourceEnsembleReader.clientPort(source.settings()))
          .ifPresent(warnings::add);
      var selectors = new SelectorReview(source, mode, manifest.memberLabels(mode), json);
      blockers.addAll(selectors.blockers());
      warnings.addAll(selectors.warnings());
      var network = new NetworkPolicyReview(source, mode, manifest.memberLabels(mode));
      network.findLostProtection().ifPresent(warnings::add);
      policies = network.policiesToAdd().stream().map(json::asYaml).collect(Collectors.joining());
    }
    if (!policies.isEmpty()) {
      blockers.add(
          ("NetworkPolicies block connections that the members, their clients or the operator need. Add the policies that adopt check prints. They"
                  + " assume that the operator runs in namespace %s; if it does not, change that and apply the manifest yourself."
                  + " After the migration, keep all except %s-migration-source.")
              .formatted(OperatorDefaults.builtIn().namespace(), mode.name()));
    }
    return new AdoptionCheck(source, mode, manifest, blockers, policies, warnings);
  }

  /** Returns whether the source survives the restart that a remedy may cause, as a paragraph. */
  public String describeRestartSafety() {
    return RestartSafety.QUESTION + " " + new RestartSafety(source).answer();
  }

  private static Optional<String> findRollbackWarning(SourceEnsemble source, AdoptionMode mode) {
    return source
        .objects()
        .filter(_ -> mode.inPlace() && !source.isStandalone())
        .filter(objects -> SourcePreparation.prepare(objects.template()).isEmpty())
        .map(_ ->
            "adopt rollback will not work, because it cannot enable dynamic reconfiguration in this pod template. To keep that option, "
                + SourcePreparation.ROLLBACK_STEPS
                + ".");
  }

  /** The preparation adds the setting, but restarts no source only for it. */
  private static Optional<String> findLogGapWarning(SourceEnsemble source, AdoptionMode mode) {
    return Optional.of(
            "Unless the source servers have snapshotSizeFactor=-1, they can send a transaction log with a gap to a new member"
                + " (ZOOKEEPER-2846). Add that line to each zoo.cfg, and restart the servers.")
        .filter(_ -> !mode.inPlace() && !source.needsPreparation())
        .filter(_ -> !SourcePreparation.disablesLogSync(source.settings()));
  }

  /** Returns the one of the {@link #warnings} that concerns an unknown layout. */
  public Optional<String> layoutWarning() {
    return findLayoutWarning(source, mode);
  }

  private static Optional<String> findLayoutWarning(SourceEnsemble source, AdoptionMode mode) {
    return SourceLayout.findDeviation(source)
        .filter(_ -> !mode.isOffline())
        .map(deviation ->
            "The check does not recognize the source's layout (%s), so it may miss data or settings. %s"
                .formatted(deviation, layoutAdvice(source, mode)));
  }

  private static String layoutAdvice(SourceEnsemble source, AdoptionMode mode) {
    if (!mode.inPlace()) {
      return "Compare the manifest with the source's zoo.cfg and JVM options.";
    }
    if (source.members().size() < OriginRules.MIN_VOTERS_TO_MIGRATE
        || source.credentials().hasSasl()
        || source.credentials().needsTls()) {
      return "New members cannot join this source. Back it up first, or "
          + AdoptionBlockers.IMPORT_OFFLINE
          + ".";
    }
    return "A migration to new members is safer, because it leaves the source's volumes unchanged: "
        + new CommandHints(source.namespace(), source.name())
            .command("adopt check", "--to", AdoptionMode.migrationName(source));
  }

  private static List<String> tlsWarnings(SourceEnsemble source) {
    if (source.credentials().serverCertificate().isEmpty()) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>();
    warnings.add(
        "Members present a copy of the source's certificate to clients, and nothing renews that copy. Replace it before it expires"
            + " (docs/how-to/migrate.md#adopt-with-sasl-or-tls).");
    if (source.settings().find("ssl.clientAuth").orElse("need").equalsIgnoreCase("need")) {
      warnings.add(
          "The source's TLS port requires a client certificate, but members also accept clients without one there, as on the"
              + " plaintext port. To reject them, set spec.tls.clients to Required after the adoption.");
    }
    return List.copyOf(warnings);
  }

  /** Describes the bug of a ZooKeeper release that the operator refuses to run. */
  public static Optional<String> findBlockedRelease(List<String> versions, VersionTable table) {
    return versions.stream()
        .flatMap(text -> ZooKeeperVersion.parse(text).stream())
        .filter(table.blocked()::containsKey)
        .map(version ->
            "The source runs ZooKeeper %s, which %s."
                .formatted(version, table.blocked().get(version)))
        .findFirst();
  }
}
