package dev.quorate.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Renders sections of JAAS configuration files, and checks the logins and passwords that go into
 * them.
 */
public final class Jaas {
  public static final String DIGEST_MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule";
  public static final String KERBEROS_MODULE = "com.sun.security.auth.module.Krb5LoginModule";

  /** The SASL name with which a client bypasses all ACLs. */
  public static final String SUPERUSER = "super";

  private static final int MAX_LOGIN_BYTES = 180;

  private Jaas() {}

  /**
   * Renders a section with one module. Values are quoted, and so is a key that contains a login.
   */
  public static String section(String name, String module, Map<String, String> options) {
    return new TreeMap<>(options)
        .entrySet().stream()
            .map(option ->
                "\n    "
                    + (option.getKey().matches("[A-Za-z]+")
                        ? option.getKey()
                        : quote(option.getKey()))
                    + "="
                    + quote(option.getValue()))
            .collect(Collectors.joining("", name + " {\n  " + module + " required", ";\n};\n"));
  }

  private static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns why a DIGEST-MD5 login cannot be used; empty if it can. */
  public static Optional<String> findLoginProblem(String login) {
    if (login.equals(SUPERUSER)) {
      return Optional.of("is the name with which ZooKeeper bypasses all ACLs");
    }
    if (login.getBytes(UTF_8).length > MAX_LOGIN_BYTES) {
      return Optional.of("is longer than " + MAX_LOGIN_BYTES + " bytes");
    }
    return findPasswordProblem(login)
        .or(() ->
            Optional.of("contains a space or one of the characters @ / : , \" \\")
                .filter(_ -> !login.matches("[^\\s@/:,\"\\\\]+")));
  }

  /** Returns why a password cannot be used, without repeating it; empty if it can. */
  public static Optional<String> findPasswordProblem(String password) {
    if (password.isEmpty()) {
      return Optional.of("is empty");
    }
    if (password.contains("${")) {
      return Optional.of("contains ${, which JAAS replaces with a system property");
    }
    return password.chars().anyMatch(c -> Character.isISOControl(c) || c == '\uFFFD')
        ? Optional.of("contains a line break, a control character or bytes that are not UTF-8")
        : Optional.empty();
  }
}
