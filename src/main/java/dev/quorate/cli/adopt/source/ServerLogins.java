package dev.quorate.cli.adopt.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.api.KerberosNames;
import dev.quorate.migration.carryover.ServerSettings;
import dev.quorate.model.Jaas;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.AuthToLocalRule;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the SASL settings of one source server from its JAAS file. The message of each exception
 * has the cause and the remedy, and never a password.
 */
final class ServerLogins {
  private static final String USER_PREFIX = "user_";
  private static final Pattern DEFAULT_REALM =
      Pattern.compile("(?m)^\\s*default_realm\\s*=\\s*\"?([^\\s\"]+)");

  private final ServerSettings settings;
  private final ServerFiles files;
  private final JaasFile jaas;

  ServerLogins(ServerSettings settings, ServerFiles files) throws GeneralSecurityException {
    this.settings = settings;
    this.files = files;
    var path =
        settings.findProperty(ServerSettings.JAAS).map(url -> url.replaceFirst("^=?(file:)?", ""));
    try {
      jaas = JaasFile.parse(path.isPresent() ? new String(files.read(path.get()), UTF_8) : "");
    } catch (IOException e) {
      throw unreadable("JAAS file", e);
    }
  }

  private static GeneralSecurityException unreadable(String file, IOException cause) {
    return new GeneralSecurityException(
        "The source's %s cannot be read: %s. Restore the file with which the servers have started."
            .formatted(file, cause.getMessage()),
        cause);
  }

  private Optional<JaasFile.Section> section(String setting, String defaultName) {
    return jaas.section(settings.find(setting).orElse(defaultName));
  }

  private Optional<JaasFile.Section> clientSection() {
    return section("sasl.serverconfig", "Server");
  }

  Optional<SortedMap<String, String>> passwords() throws GeneralSecurityException {
    var section = clientSection().filter(found -> !found.usesKerberos());
    if (section.isEmpty()) {
      return Optional.empty();
    }
    if (!section.get().usesPasswords()) {
      throw new GeneralSecurityException(
          "The source authenticates clients with the login modules %s, which members do not have. Change it to %s first."
              .formatted(section.get().modules(), Jaas.DIGEST_MODULE));
    }
    SortedMap<String, String> passwords = new TreeMap<>();
    for (var option : section.get().options().entrySet()) {
      if (option.getKey().startsWith(USER_PREFIX)) {
        String login = option.getKey().substring(USER_PREFIX.length());
        reject("The login \"%s\"".formatted(login), Jaas.findLoginProblem(login));
        reject(
            "The password of the login \"%s\"".formatted(login),
            Jaas.findPasswordProblem(option.getValue()));
        passwords.put(login, option.getValue());
      }
    }
    return Optional.of(passwords);
  }

  private static void reject(String subject, Optional<String> problem)
      throws GeneralSecurityException {
    if (problem.isPresent()) {
      throw new GeneralSecurityException(
          "%s %s, so members cannot take it over. Replace it on the source and wherever it is used first."
              .formatted(subject, problem.get()));
    }
  }

  /** Servers that only answer logins, and send none, also accept members without one. */
  Optional<Map<String, String>> memberLogin() throws GeneralSecurityException {
    if (!settings.isEnabled("quorum.auth.learnerRequireSasl")) {
      return Optional.empty();
    }
    var learner =
        section("quorum.auth.learner.saslLoginContext", "QuorumLearner")
            .filter(JaasFile.Section::usesPasswords)
            .orElseThrow(() ->
                new GeneralSecurityException(
                    "The source's servers log in to each other with Kerberos or a different mechanism than DIGEST-MD5, which members"
                        + " cannot take over. Set quorum.auth.serverRequireSasl and then quorum.auth.learnerRequireSasl to false on"
                        + " the source, each in its own rolling restart."));
    String login = learner.options().getOrDefault("username", "");
    String password = learner.options().getOrDefault("password", "");
    reject("The login between the servers", Jaas.findPasswordProblem(login));
    reject("The password between the servers", Jaas.findPasswordProblem(password));
    if (section("quorum.auth.server.saslLoginContext", "QuorumServer")
        .filter(server -> password.equals(server.options().get(USER_PREFIX + login)))
        .isEmpty()) {
      throw new GeneralSecurityException(
          "The source's JAAS file does not accept the login that its servers send to each other. Give the sections QuorumLearner and"
              + " QuorumServer the same login and password first.");
    }
    return Optional.of(
        SecretData.encode(Map.of(ResourceKeys.USERNAME, login, ResourceKeys.PASSWORD, password)));
  }

  Optional<SourceCredentials.Kerberos> kerberos() throws GeneralSecurityException {
    var section = clientSection().filter(JaasFile.Section::usesKerberos);
    if (section.isEmpty()) {
      return Optional.empty();
    }
    var options = section.get().options();
    byte[] keytab;
    byte[] krb5;
    try {
      keytab = files.read(options.getOrDefault("keyTab", "/etc/krb5.keytab"));
      krb5 = files.read(settings.findProperty(ServerSettings.KRB5).orElse("/etc/krb5.conf"));
    } catch (IOException e) {
      throw unreadable("keytab or krb5.conf", e);
    }
    String principal = options.getOrDefault("principal", "");
    var realm = DEFAULT_REALM.matcher(new String(krb5, UTF_8));
    var rules =
        Stream.of(settings.find("security.auth_to_local").orElse("").split("(?=RULE:|\\bDEFAULT$)"))
            .map(String::strip)
            .filter(rule -> !rule.isEmpty() && !rule.equals(AuthToLocalRule.DEFAULT));
    return Optional.of(
        new SourceCredentials.Kerberos(
            !principal.contains("@") && realm.find() ? principal + "@" + realm.group(1) : principal,
            names(),
            rules.toList(),
            Map.of(
                ResourceKeys.KEYTAB,
                Base64.getEncoder().encodeToString(keytab),
                ResourceKeys.KRB5_CONF,
                Base64.getEncoder().encodeToString(krb5))));
  }

  private KerberosNames names() throws GeneralSecurityException {
    boolean removesHost = isTrue("kerberos.removeHostFromPrincipal");
    if (isTrue("kerberos.removeRealmFromPrincipal")) {
      return removesHost ? KerberosNames.SHORT : KerberosNames.WITHOUT_REALM;
    }
    if (removesHost) {
      throw new GeneralSecurityException(
          "The source removes the host from principals but keeps the realm, which spec.sasl.kerberos.names cannot express. Add the"
              + " names without the realm to your ACLs, and set kerberos.removeRealmFromPrincipal=true on the source first.");
    }
    return KerberosNames.FULL;
  }

  /** ZooKeeper accepts only this spelling for the two settings. */
  private boolean isTrue(String key) {
    return settings.find(key).filter("true"::equals).isPresent();
  }
}
