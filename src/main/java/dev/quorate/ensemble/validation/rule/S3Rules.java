package dev.quorate.ensemble.validation.rule;

import static dev.quorate.ensemble.validation.rule.StorageFieldRules.checkObjectName;
import static dev.quorate.ensemble.validation.rule.StorageFieldRules.stripped;

import dev.quorate.api.S3Spec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.job.BackupStorageType;
import java.util.regex.Pattern;

/** Validates the section {@code s3} of a backup storage, and converts it to its model. */
final class S3Rules {
  private static final Pattern BUCKET = Pattern.compile("[^\\W_][\\w.-]{1,61}[^\\W_]");
  private static final Pattern DNS_BUCKET = Pattern.compile("[a-z0-9.-]+");
  private static final Pattern REGION = Pattern.compile("[a-zA-Z0-9-]{1,63}");
  private static final Pattern KMS_KEY = Pattern.compile("[!-~]{1,2048}");

  private S3Rules() {}

  static void check(String field, S3Spec spec, ValidationReport report) {
    checkBucket(field + ".bucket", spec, report);
    if (spec.region() != null && !REGION.matcher(spec.region().strip()).matches()) {
      report.reject(
          field + ".region",
          MessageValues.quote(spec.region()) + " is not a valid region name",
          "use a value such as eu-west-1");
    }
    if (spec.endpoint() != null
        && !StorageFieldRules.isValidEndpoint(spec.endpoint(), spec.bucket())) {
      report.reject(
          field + ".endpoint",
          MessageValues.quote(spec.endpoint()) + " is not a valid S3 endpoint URL",
          "use a URL without the bucket, such as https://minio.example.com:9000");
    }
    checkObjectName(field + ".secretName", stripped(spec.secretName()).orElse(null), report);
    if (spec.kmsKeyId() != null && !KMS_KEY.matcher(spec.kmsKeyId().strip()).matches()) {
      report.reject(
          field + ".kmsKeyId",
          MessageValues.quote(spec.kmsKeyId()) + " is not a valid KMS key",
          "use the ID, the ARN or the alias of the key, such as alias/zk-backups");
    }
    StorageFieldRules.checkProxy(field + ".proxy", spec.proxy(), report);
  }

  private static void checkBucket(String field, S3Spec spec, ValidationReport report) {
    var name = stripped(spec.bucket()).orElse("");
    if (!BUCKET.matcher(name).matches()) {
      report.reject(
          field,
          MessageValues.quote(name) + " is not a valid S3 bucket name",
          "use 3 to 63 letters, digits and . - _ without s3://, and put any prefix in the path field");
    } else if (!isPathStyle(spec) && !DNS_BUCKET.matcher(name).matches()) {
      report.reject(
          field,
          MessageValues.quote(name) + " has capitals or underscores, which a host name cannot have",
          "correct the name, or set endpoint and leave forcePathStyle unset");
    }
  }

  private static boolean isPathStyle(S3Spec spec) {
    return spec.endpoint() != null && !Boolean.FALSE.equals(spec.forcePathStyle());
  }

  static BackupStorageType.S3 toBucket(S3Spec spec) {
    return new BackupStorageType.S3(
        spec.bucket().strip(),
        stripped(spec.region()).orElse("us-east-1"),
        stripped(spec.endpoint()),
        isPathStyle(spec),
        stripped(spec.secretName()),
        stripped(spec.kmsKeyId()),
        StorageFieldRules.toProxy(spec.proxy()));
  }
}
