package dev.quorate.migration.pravega;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.model.PravegaOperator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;

/**
 * The {@code ZookeeperCluster} of pravega's and adobe's operators. Its content is a JSON tree,
 * because the two differ in their fields, and the operator must name those that it does not know.
 */
@Group(PravegaOperator.GROUP)
@Version(PravegaOperator.VERSION)
@Kind("ZookeeperCluster")
@Plural("zookeeperclusters")
@Singular("pravegacluster") // only names the controller in metrics
public class PravegaCluster extends CustomResource<JsonNode, JsonNode> implements Namespaced {
  private static final long serialVersionUID = 1L;

  /** Solr's operator passes annotations only to the pods, so those count too. */
  Optional<String> annotation(String key) {
    return Optional.ofNullable(getMetadata().getAnnotations().get(key))
        .or(() -> findInSpec("/pod/annotations/" + key.replace("/", "~1")))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  Optional<String> findImageTag() {
    return findInSpec("/image/tag").filter(tag -> !tag.isEmpty());
  }

  Optional<String> findInSpec(String pointer) {
    return Optional.ofNullable(getSpec()).map(spec -> spec.at(pointer).asText(null));
  }

  boolean hasFlag(String annotation) {
    return annotation(annotation).filter("true"::equalsIgnoreCase).isPresent();
  }

  boolean requestsRestart() {
    return getSpec() != null && getSpec().path("triggerRollingRestart").asBoolean();
  }

  boolean isControllerOf(HasMetadata object) {
    return object
        .getOwnerReferenceFor(this)
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .isPresent();
  }
}
