package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Checks that {@code spec.image} is a valid image reference, and warns if it probably does not
 * contain the ZooKeeper version in {@code spec.version}.
 */
public final class ImageRules {
  private static final String FIELD = "spec.image";
  private static final String EXAMPLE = "use a value such as docker.io/library/zookeeper:3.9.7";
  private static final Pattern CHARACTERS = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/@-]{0,511}");
  private static final Pattern PROTOCOL = Pattern.compile("^[A-Za-z]+://");

  /**
   * Matches a tag that is a ZooKeeper version. Images may also have tags with unrelated version
   * numbers.
   */
  private static final Pattern VERSION_TAG =
      Pattern.compile("v?(3\\.(?:[4-9]|[1-9][0-9])\\.[0-9]{1,2})(?![0-9]).*");

  private static final String HOST_LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?";
  private static final String PATH_COMPONENT = "[a-z0-9]++(?:(?:__|[._]|-++)[a-z0-9]++)*+";
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?:%1$s(?:\\.%1$s)*+(?::[0-9]{1,5})?/)?%2$s(?:/%2$s)*+"
                  .formatted(HOST_LABEL, PATH_COMPONENT)
              + "(?::(?<tag>[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}))?"
              + "(?:@(?<digest>[A-Za-z0-9_.+-]+:[0-9A-Fa-f]{32,}))?");

  private ImageRules() {}

  public static void check(ValidationInput input, ValidationReport report) {
    String image = input.spec().image();
    if (image == null) {
      return;
    }
    var reference = REFERENCE.matcher(image);
    boolean isValid = reference.matches();
    if (!CHARACTERS.matcher(image).matches()) {
      report.reject(FIELD, MessageValues.quote(image) + " is not a valid image reference", EXAMPLE);
    } else if (!isValid) {
      reportInvalidSyntax(input, report);
    }
    if (isValid) {
      String tag = SpecValues.orDefault(reference.group("tag"), "latest");
      // Without a digest, the image behind this tag can change at any time.
      if (tag.equals("latest") && reference.group("digest") == null) {
        report.warn(
            FIELD,
            MessageValues.quote(image)
                + " is not pinned, so a restarted member may run a different ZooKeeper version;"
                + " use a version tag or a digest");
      }
      VersionRules.desiredVersion(input).ifPresent(version -> checkTag(tag, version, report));
    }
  }

  /**
   * No node can pull an image with invalid syntax. For a running ensemble this is only a warning:
   * its members run a different image, and the operator does not heal an ensemble whose spec is
   * invalid.
   */
  private static void reportInvalidSyntax(ValidationInput input, ValidationReport report) {
    String image = input.spec().image();
    String reason = MessageValues.quote(image) + " " + describeSyntaxError(image);
    String remedy = remedy(image);
    if (input.runningVersion().isPresent()) {
      report.warn(FIELD, reason + ", so members that restart cannot start; " + remedy);
    } else {
      report.reject(FIELD, reason, remedy);
    }
  }

  private static String describeSyntaxError(String image) {
    if (PROTOCOL.matcher(image).find()) {
      return "starts with a URL scheme, which is not allowed in an image reference";
    }
    return REFERENCE.matcher(lowerCaseName(image)).matches()
        ? "has uppercase letters in the repository name"
        : "is not a valid image reference";
  }

  private static String remedy(String image) {
    String corrected = lowerCaseName(PROTOCOL.matcher(image).replaceFirst(""));
    return REFERENCE.matcher(corrected).matches() ? "use " + corrected : EXAMPLE;
  }

  /** Converts everything before the tag to lower case. The tag may contain upper-case letters. */
  private static String lowerCaseName(String image) {
    int tag = image.indexOf(':', image.lastIndexOf('/') + 1);
    return tag < 0
        ? image.toLowerCase(Locale.ROOT)
        : image.substring(0, tag).toLowerCase(Locale.ROOT) + image.substring(tag);
  }

  private static void checkTag(String tag, ZooKeeperVersion version, ValidationReport report) {
    var tagged = VERSION_TAG.matcher(tag);
    if (tagged.matches() && !tagged.group(1).equals(version.toString())) {
      report.warn(
          FIELD,
          "has the tag %s, but spec.version is %s; set both to the ZooKeeper version in the image"
              .formatted(tagged.group(1), version));
    }
  }
}
