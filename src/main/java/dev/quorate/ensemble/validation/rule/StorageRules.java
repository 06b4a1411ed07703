package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.StorageType;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.QuantityParser;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.Reason;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Validates the storage settings of voters and observers: the type, the volume sizes and the
 * StorageClass names. Immutable settings are compared with the existing PVCs later, by the planner.
 */
public final class StorageRules {
  private static final BigDecimal MIN_VOLUME_SIZE = QuantityParser.parseOrThrow("256Mi");
  private static final int MAX_QUANTITY_LENGTH = 20;
  private static final Pattern STORAGE_CLASS_NAME =
      Pattern.compile("([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?)?");
  private static final Pattern BINDING_ANNOTATION =
      Pattern.compile("(pv|volume|volume\\.beta)\\.kubernetes\\.io/.*");

  private StorageRules() {}

  public static void checkPresent(ValidationInput input, ValidationReport report) {
    if (input.spec().storage() == null) {
      report.reject(
          "spec.storage",
          "is required",
          "set storage: {data: {size: 10Gi}}, or for tests set type: Ephemeral and"
              + " acknowledgeDataLoss: true");
    }
  }

  public static void checkDataVolumePresent(ValidationInput input, ValidationReport report) {
    input.forEachStorage((field, storage) -> {
      if (storage.type() == StorageType.PERSISTENT && storage.data() == null) {
        report.reject(
            field + ".data",
            "is required for Persistent storage",
            "set data: {size: 10Gi}, or for tests set type: Ephemeral and acknowledgeDataLoss: true");
      }
    });
  }

  public static void checkDataLossAcknowledged(ValidationInput input, ValidationReport report) {
    input.forEachStorage((field, storage) -> {
      if (storage.type() == StorageType.PERSISTENT) {
        return;
      }
      if (storage.acknowledgeDataLoss()) {
        report.warn(
            Reason.EPHEMERAL_STORAGE,
            field + ".type",
            "Ephemeral storage is deleted with its pod, and all data is lost if half of the"
                + " pods are deleted at the same time; use Persistent storage for data that you"
                + " need");
      } else {
        report.reject(
            field + ".acknowledgeDataLoss",
            "must be true, because Ephemeral storage can lose acknowledged writes when pods"
                + " are deleted",
            "set acknowledgeDataLoss: true to accept that risk, or use type: Persistent");
      }
    });
  }

  public static void checkEphemeralHasNoVolumes(ValidationInput input, ValidationReport report) {
    input.forEachStorage((field, storage) -> {
      boolean volumes = storage.data() != null || storage.log() != null;
      if (storage.type() == StorageType.EPHEMERAL && volumes) {
        report.reject(
            field,
            "data and log cannot be used with type Ephemeral",
            "remove them or use type: Persistent");
      }
    });
  }

  public static void checkEphemeralNotStopped(ValidationInput input, ValidationReport report) {
    var storage = input.spec().storage();
    if (input.spec().stopped() && storage != null && storage.type() == StorageType.EPHEMERAL) {
      report.reject(
          "spec.stopped",
          "stopping an ensemble with Ephemeral storage would delete all its data",
          "remove spec.stopped, or delete the ZookeeperCluster");
    }
  }

  public static void checkVolumeSizes(ValidationInput input, ValidationReport report) {
    input.forEachVolume((field, volume) -> {
      boolean fits =
          volume.size() != null
              && volume.size().length() <= MAX_QUANTITY_LENGTH
              && QuantityParser.parse(volume.size())
                  .filter(s -> s.compareTo(MIN_VOLUME_SIZE) >= 0)
                  .isPresent();
      if (!fits) {
        report.reject(
            field + ".size",
            volume.size() == null
                ? "is required"
                : MessageValues.quote(volume.size())
                    + " is not a quantity of at least 256Mi, the minimum for snapshots and"
                    + " transaction logs",
            "use a value such as 10Gi");
      }
    });
  }

  public static void checkMaxSizes(ValidationInput input, ValidationReport report) {
    input.forEachVolume((field, volume) -> {
      var size = QuantityParser.parse(volume.size()).orElse(BigDecimal.ZERO);
      if (volume.maxSize() != null
          && QuantityParser.parse(volume.maxSize())
              .filter(maxSize -> maxSize.compareTo(size) >= 0)
              .isEmpty()) {
        report.reject(
            field + ".maxSize",
            MessageValues.quote(volume.maxSize()) + " is not a quantity, or is less than size",
            "use a value of at least size, such as 100Gi");
      }
    });
  }

  public static void checkStorageClassNames(ValidationInput input, ValidationReport report) {
    input.forEachVolume((field, volume) -> {
      String name = volume.storageClassName();
      if (name != null && !STORAGE_CLASS_NAME.matcher(name).matches()) {
        report.reject(
            field + ".storageClassName",
            MessageValues.quote(name) + " is not a valid StorageClass name",
            "use a name from kubectl get storageclass, omit the field for the default"
                + " class, or use \"\" for PVs without a class");
      }
    });
  }

  public static void checkPvcSettings(ValidationInput input, ValidationReport report) {
    input.forEachVolume((field, volume) -> {
      MetadataRules.check(field, volume.labels(), volume.annotations(), report);
      SpecValues.sortedMapOrEmpty(volume.annotations()).keySet().stream()
          .filter(BINDING_ANNOTATION.asMatchPredicate())
          .forEach(key ->
              report.reject(
                  field + ".annotations." + MessageValues.pathSegment(key),
                  "is reserved for Kubernetes, which uses it to bind the PVC",
                  "remove it"));
      String name = volume.volumeAttributesClassName();
      if (name != null && !STORAGE_CLASS_NAME.matcher(name).matches()) {
        report.reject(
            field + ".volumeAttributesClassName",
            MessageValues.quote(name) + " is not a valid VolumeAttributesClass name",
            "use a name from kubectl get volumeattributesclass");
      }
    });
  }
}
