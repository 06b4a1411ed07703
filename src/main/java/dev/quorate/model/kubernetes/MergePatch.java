package dev.quorate.model.kubernetes;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * An immutable JSON merge patch. A path names a field, such as {@code spec.paused}, and a null
 * value removes the field.
 */
public final class MergePatch {
  private static final ObjectMapper JSON = new ObjectMapper();
  public static final MergePatch EMPTY = new MergePatch(JSON.createObjectNode());

  private final ObjectNode root;

  private MergePatch(ObjectNode root) {
    this.root = root;
  }

  public static MergePatch of(String path, Object value) {
    return EMPTY.with(path, value);
  }

  /** Starts a patch that the API server rejects if the object has changed since it was read. */
  public static MergePatch ifUnchanged(HasMetadata object) {
    return of("metadata.resourceVersion", object.getMetadata().getResourceVersion());
  }

  public MergePatch withAnnotation(String key, String value) {
    return with(List.of("metadata", "annotations", key), value);
  }

  public MergePatch with(String path, Object value) {
    return with(List.of(path.split("\\.")), value);
  }

  private MergePatch with(List<String> path, Object value) {
    var copy = root.deepCopy();
    var parent = copy;
    for (String field : path.subList(0, path.size() - 1)) {
      parent = parent.withObjectProperty(field);
    }
    parent.set(path.getLast(), JSON.valueToTree(value));
    return new MergePatch(copy);
  }

  public String toJson() {
    return root.toString();
  }
}
