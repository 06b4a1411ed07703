package dev.quorate.cli.adopt;

import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.SourceCredentials;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.TextPage;
import dev.quorate.cli.text.Tone;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders the result of {@code adopt check}: whether and how Quorate can take over an existing
 * ensemble, what clients will notice, and the steps to follow.
 */
public record AdoptionScreen(AdoptionCheck check, ColorMode colorMode) {

  /** Returns the lines of the report. */
  public List<String> lines() {
    var source = check.source();
    var mode = check.mode();
    var textPage = new TextPage(colorMode);
    textPage.line(
        "%s in %s (%ssource: %s): %s"
            .formatted(
                colorMode.bold(source.name()),
                source.namespace(),
                source.versions().isEmpty()
                    ? ""
                    : "ZooKeeper %s, ".formatted(String.join(" and ", source.versions())),
                source.installer().title(),
                verdict()));
    if (source.objects().isPresent() && !mode.isOffline()) {
      textPage.line(
          "Layout: "
              + (check.layoutWarning().isEmpty()
                  ? "recognized"
                  : colorMode.style(Tone.WARNING, "not recognized")));
    }
    textPage.section(RestartSafety.QUESTION).paragraph("  ", new RestartSafety(source).answer());
    addListSection(textPage, "Why in-place adoption is not possible", mode.inPlaceBlockers());
    addListSection(
        textPage,
        mode.isOffline()
            ? "Why the running source cannot be taken over"
            : "Fix these problems first",
        check.blockers());
    if (!check.policiesToAdd().isEmpty()) {
      textPage.section("NetworkPolicies to add").lines(check.policiesToAdd().lines().toList());
    }
    addListSection(textPage, "Warnings", check.warnings());
    addListSection(textPage, "What the check could not read", source.unread());
    addListSection(textPage, "Effect on clients", effectsOnClients(source, mode));
    addListSection(
        textPage, "Settings that are not carried over", check.manifest().notCarriedOver());
    textPage.section("Next steps");
    var steps = new NextSteps(check).list();
    for (int i = 0; i < steps.size(); i++) {
      textPage.paragraph("  %d. ".formatted(i + 1), "     ", steps.get(i).text());
      steps.get(i).commands().forEach(command -> textPage.line("       " + command));
    }
    textPage.blankLine().lines(check.manifest().yaml().lines().toList());
    return textPage.toLines();
  }

  private String verdict() {
    if (check.mode().isOffline()) {
      return colorMode.style(Tone.WARNING, "must be migrated offline");
    }
    String method = check.mode().inPlace() ? "be adopted in place" : "be migrated to new members";
    return check.blockers().isEmpty()
        ? colorMode.style(Tone.GOOD, "can " + method)
        : colorMode.style(Tone.BAD, "cannot %s yet".formatted(method));
  }

  private static void addListSection(TextPage textPage, String title, List<String> items) {
    if (!items.isEmpty()) {
      textPage.section(title);
      items.forEach(text -> textPage.paragraph("  - ", "    ", text));
    }
  }

  private static List<String> effectsOnClients(SourceEnsemble source, AdoptionMode mode) {
    List<String> effects = new ArrayList<>();
    effects.add(effectOnSessions(source, mode));
    if (source.settings().find("skipACL").filter("yes"::equals).isPresent()) {
      effects.add(
          "ACLs will be enforced; the source ignores them (skipACL). A client without permission for a"
              + " znode will get NoAuth. Check the ACLs of your applications with getAcl first.");
    }
    if (mode.inPlace()) {
      effects.addAll(effectsOfCredentials(source.credentials()));
    }
    effects.add(
        mode.inPlace() && source.credentials().hasSasl()
            ? "The members will run the ZooKeeper version in spec.version, which is safe for SASL."
            : "The members will run the operator's default ZooKeeper version, unless you set spec.version.");
    if (!mode.isOffline()) {
      effects.add(
          mode.inPlace()
              ? "Pod names, volumes and the addresses of the client Services do not change."
              : "The new members have new DNS names, and the source servers must be able to reach"
                  + " them on ports 2888 and 3888. The source volumes are not changed.");
    }
    return effects;
  }

  private static String effectOnSessions(SourceEnsemble source, AdoptionMode mode) {
    if (mode.isOffline()) {
      return "Clients are stopped during the migration, and get a new address. Znodes and ACLs stay, but sessions,"
          + " ephemeral znodes, SASL logins and certificates do not.";
    }
    if (!mode.inPlace()) {
      return "Each source server stops after a new member has replaced it. Its clients"
          + " reconnect to a different member and keep their sessions.";
    }
    return source.members().size() == 1
        ? "The ensemble is unavailable while its only member restarts. Clients keep their sessions if their session timeout is longer than the restart."
        : "The members restart once, one at a time. Clients reconnect"
            + " to a different member and keep their sessions.";
  }

  private static List<String> effectsOfCredentials(SourceCredentials credentials) {
    List<String> effects = new ArrayList<>();
    if (credentials.hasSasl() || credentials.needsTls()) {
      effects.add(
          "Clients keep their logins, certificates, CA and ports. The manifest contains no credentials; adopt start copies them"
              + " from the source to the Secrets that it names.");
    }
    if (credentials.needsTls()) {
      effects.add(
          "After adopt finish, the members restart up to five more times, to use the operator's certificates between them.");
    }
    return effects;
  }
}
