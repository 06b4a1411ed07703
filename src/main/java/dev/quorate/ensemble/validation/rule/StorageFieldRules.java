package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.ProxySpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.job.BackupStorageType;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the fields that several kinds of backup storage have. */
final class StorageFieldRules {
  private static final Pattern OBJECT_NAME =
      Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");
  private static final String HOST = "(?:[A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:.]+])";
  private static final Pattern ENDPOINT =
      Pattern.compile(
          "(?i:https?)://" + HOST + "(?::[0-9]{0,5})?(?<path>(?:/[\\w~-][\\w.~-]*)*)/?");
  private static final Pattern PROXY =
      Pattern.compile("https?://" + HOST + ":(?<port>[1-9][0-9]{0,4})/?");
  private static final int MAX_PORT = 65_535;

  private StorageFieldRules() {}

  static void checkObjectName(String field, String name, ValidationReport report) {
    if (name != null && !OBJECT_NAME.matcher(name.strip()).matches()) {
      report.reject(
          field,
          MessageValues.quote(name) + " is not a valid object name",
          "use lowercase letters, digits, dashes and dots");
    }
  }

  static Optional<String> stripped(String value) {
    return Optional.ofNullable(value).map(String::strip);
  }

  /** A few services have a path, but one that contains the bucket is the URL of the bucket. */
  static boolean isValidEndpoint(String endpoint, String bucket) {
    var url = ENDPOINT.matcher(endpoint.strip());
    var segment = "/" + stripped(bucket).orElse("") + "/";
    return url.matches() && !(url.group("path") + "/").contains(segment);
  }

  /** The message does not quote the URL, which may contain a password. */
  static void checkProxy(String field, ProxySpec spec, ValidationReport report) {
    if (spec == null) {
      return;
    }
    var url = PROXY.matcher(stripped(spec.url()).orElse(""));
    if (!url.matches() || Integer.parseInt(url.group("port")) > MAX_PORT) {
      report.reject(
          field + ".url",
          "is not a URL with a host and a port",
          "use a URL such as http://proxy.example.com:3128, and put a login into the Secret in proxy.secretName");
    }
    checkObjectName(field + ".secretName", spec.secretName(), report);
  }

  static Optional<BackupStorageType.Proxy> toProxy(ProxySpec spec) {
    return Optional.ofNullable(spec)
        .map(proxy ->
            new BackupStorageType.Proxy(proxy.url().strip(), stripped(proxy.secretName())));
  }
}
