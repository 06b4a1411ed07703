package dev.quorate.ensemble.validation.context;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.model.ZooKeeperVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The member images that a Quorate release publishes for ZooKeeper versions without an official
 * image. Their names are in the jar, so they do not depend on how the operator was installed.
 */
public final class ReleaseImages {
  private static final String RESOURCE = "/dev/quorate/validation/member-images.yaml";
  private static final Pattern NAME =
      Pattern.compile(".*-zookeeper:(?<zookeeper>[0-9.]+)-\\d+\\.\\d+\\.\\d+(-[0-9A-Za-z.-]+)?");
  private static final Map<String, String> SHIPPED = read();

  private ReleaseImages() {}

  /** Returns the images by ZooKeeper version; empty unless this build is a complete release. */
  public static Map<String, String> shipped() {
    return SHIPPED;
  }

  /** Whether the image has the name that some release gives its image of this version. */
  public static boolean isImageOf(ZooKeeperVersion version, String image) {
    var name = NAME.matcher(image);
    return name.matches() && name.group("zookeeper").equals(version.toString());
  }

  private static Map<String, String> read() {
    try (var file = ReleaseImages.class.getResourceAsStream(RESOURCE)) {
      var images = new YAMLMapper().readValue(file, new TypeReference<Map<String, String>>() {});
      images.values().removeIf(String::isEmpty);
      return Map.copyOf(images);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + RESOURCE, e);
    }
  }
}
