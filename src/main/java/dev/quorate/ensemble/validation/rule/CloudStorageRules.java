package dev.quorate.ensemble.validation.rule;

import static dev.quorate.ensemble.validation.rule.StorageFieldRules.checkObjectName;
import static dev.quorate.ensemble.validation.rule.StorageFieldRules.stripped;

import dev.quorate.api.AzureSpec;
import dev.quorate.api.GcsSpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.job.BackupStorageType;
import dev.quorate.model.job.CloudVendor;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates the sections {@code azure} and {@code gcs} of a backup storage, and converts them to
 * their model.
 */
final class CloudStorageRules {
  private static final Pattern ACCOUNT = Pattern.compile("[a-z0-9]{3,24}");
  private static final Pattern CONTAINER = Pattern.compile("(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*");
  private static final Pattern BUCKET = Pattern.compile("[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]");
  private static final Pattern HOST =
      Pattern.compile("https?://((?:[a-z0-9-]+\\.)*[a-z0-9-]+\\.?|\\[.*])(?:[:/].*)?");

  private CloudStorageRules() {}

  static void check(String field, AzureSpec spec, ValidationReport report) {
    checkName(
        field + ".account",
        spec.account(),
        ACCOUNT,
        "use 3 to 24 lowercase letters and digits",
        report);
    checkName(
        field + ".container",
        spec.container(),
        CONTAINER,
        "use 3 to 63 lowercase letters, digits and single hyphens, and put any prefix in the path field",
        report);
    if (spec.endpoint() != null && !isValidEndpoint(spec.endpoint(), spec.container())) {
      rejectEndpoint(
          field,
          "use a URL without the container and without a SAS token, such as https://example.blob.core.usgovcloudapi.net",
          report);
    }
    checkObjectName(field + ".secretName", spec.secretName(), report);
    StorageFieldRules.checkProxy(field + ".proxy", spec.proxy(), report);
  }

  static void check(String field, GcsSpec spec, ValidationReport report) {
    checkName(
        field + ".bucket",
        spec.bucket(),
        BUCKET,
        "use lowercase letters, digits and . - _ without gs://, and put any prefix in the path field",
        report);
    if (spec.endpoint() != null
        && !isValidEndpoint(withoutApiPath(spec.endpoint()), spec.bucket())) {
      rejectEndpoint(
          field,
          "use a URL without the bucket, such as https://storage.europe-west3.rep.googleapis.com",
          report);
    }
    checkObjectName(field + ".secretName", spec.secretName(), report);
    StorageFieldRules.checkProxy(field + ".proxy", spec.proxy(), report);
  }

  private static void checkName(
      String field, String value, Pattern pattern, String remedy, ValidationReport report) {
    var name = stripped(value).orElse("");
    if (!pattern.matcher(name).matches()) {
      report.reject(field, MessageValues.quote(name) + " is not a valid name", remedy);
    }
  }

  private static boolean isValidEndpoint(String endpoint, String bucket) {
    return StorageFieldRules.isValidEndpoint(endpoint, bucket) && findHost(endpoint).isPresent();
  }

  /** The message does not quote the URL, which may contain a SAS token. */
  private static void rejectEndpoint(String field, String remedy, ValidationReport report) {
    report.reject(field + ".endpoint", "is not the URL of a storage service", remedy);
  }

  private static Optional<String> findHost(String endpoint) {
    var url = HOST.matcher(endpoint.strip().toLowerCase(Locale.ROOT));
    return url.matches() ? Optional.of(url.group(1)) : Optional.empty();
  }

  /**
   * The token of a workload identity has all permissions of that identity, so it must not go to a
   * host of the user who chooses the endpoint.
   */
  static void checkTokenRecipient(
      String storageField,
      BackupStorageType.Cloud cloud,
      Set<String> allowedHosts,
      ValidationReport report) {
    if (cloud.secret().isPresent()) {
      return;
    }
    var section = cloud.vendor().field();
    var field = "%s.%s.endpoint".formatted(storageField, section);
    var host = findHost(cloud.endpoint()).orElseThrow();
    if (!cloud.endpoint().regionMatches(true, 0, "https:", 0, "https:".length())) {
      report.reject(
          field,
          "would send the token of the workload identity without TLS",
          "use https, or set %s.secretName".formatted(section));
    } else if (!cloud.vendor().serves(host) && !allowedHosts.contains(host)) {
      report.reject(
          field,
          "would send the token of the workload identity to %s, which is not a storage host of the cloud's vendor"
              .formatted(host),
          "correct the URL, set %s.secretName, or add that host to the operator's setting QUORATE_STORAGE_TOKEN_HOSTS"
              .formatted(section));
    }
  }

  static BackupStorageType.Cloud toCloud(AzureSpec spec) {
    var account = spec.account().strip();
    return new BackupStorageType.Cloud(
        CloudVendor.AZURE,
        account + "/" + spec.container().strip(),
        stripped(spec.endpoint())
            .map(url -> url.replaceFirst("/$", ""))
            .orElse("https://%s.blob.core.windows.net".formatted(account)),
        stripped(spec.secretName()),
        StorageFieldRules.toProxy(spec.proxy()));
  }

  static BackupStorageType.Cloud toCloud(GcsSpec spec) {
    return new BackupStorageType.Cloud(
        CloudVendor.GOOGLE,
        spec.bucket().strip(),
        stripped(spec.endpoint())
            .map(CloudStorageRules::withoutApiPath)
            .orElse("https://storage.googleapis.com"),
        stripped(spec.secretName()),
        StorageFieldRules.toProxy(spec.proxy()));
  }

  /** Some of Google's tools expect the path of the JSON API as part of an endpoint. */
  private static String withoutApiPath(String endpoint) {
    return endpoint.strip().replaceFirst("(/storage/v1)?/?$", "");
  }
}
