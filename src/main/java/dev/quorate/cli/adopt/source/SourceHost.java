package dev.quorate.cli.adopt.source;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The DNS name of a source's pod in its headless Service.
 *
 * @param clusterDomain empty if the name omits it
 */
public record SourceHost(String statefulSet, int ordinal, String namespace, String clusterDomain) {
  private static final Pattern NAME =
      Pattern.compile("([^.]+)-(\\d{1,9})\\.[^.]+\\.([^.]+)(?:\\.svc(?:\\.(.+?))?)?\\.?");

  /** Returns empty if the host has a different form. */
  public static Optional<SourceHost> parse(String host) {
    var name = NAME.matcher(host);
    if (!name.matches()) {
      return Optional.empty();
    }
    String domain = name.group(4) == null ? "" : name.group(4);
    return Optional.of(
        new SourceHost(name.group(1), Integer.parseInt(name.group(2)), name.group(3), domain));
  }

  public boolean belongsTo(String setNamespace, String setName) {
    return namespace.equals(setNamespace) && statefulSet.equals(setName);
  }

  public String pod() {
    return statefulSet + "-" + ordinal;
  }
}
