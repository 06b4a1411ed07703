package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.Cost;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.crd.SpecField;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;

/**
 * A spec field with two valid values.
 *
 * @param given the other spec fields that this field requires
 */
public record FieldCase(SpecField field, JsonNode from, JsonNode to, ObjectNode given) {
  private static final EnsembleValidator VALIDATOR =
      new EnsembleValidator(ValidationTables.fromClasspath());

  public Cost cost() {
    return field.cost().orElseThrow();
  }

  /** Whether the field decides who owns the PVCs, which are not among the rendered objects. */
  public boolean affectsPvcOwners() {
    return field.path().endsWith("retention.whenDeleted");
  }

  /** Whether the field determines the content or the issuer of certificates. */
  public boolean affectsCertificate() {
    return field.path().equals("tls.names")
        || field.path().equals("clientService.perMember.host")
        || field.path().startsWith("tls.certificate.");
  }

  /** Returns the resource with the field set to the given value. */
  public ObjectNode withValue(JsonNode value) {
    var cluster = resource();
    var steps = List.of(field.path().split("\\."));
    ObjectNode section = (ObjectNode) cluster.path("spec");
    for (String step : steps.subList(0, steps.size() - 1)) {
      section = section.withObjectProperty(step);
    }
    section.set(steps.getLast(), value.deepCopy());
    return cluster;
  }

  /**
   * Returns the resource after the field was set and removed again. The parent object remains,
   * unless it is useless without the field. The object of a volume can never be removed.
   */
  public ObjectNode withFieldRemoved() {
    return without(withValue(from));
  }

  /** Returns the resource in which the field was never set. */
  public ObjectNode withFieldNeverSet() {
    return without(resource());
  }

  private ObjectNode without(ObjectNode cluster) {
    String path = field.path();
    boolean isSectionUseless = field.isRequired() && !path.contains("storage.");
    return without(cluster, isSectionUseless ? path.substring(0, path.lastIndexOf('.')) : path);
  }

  private static ObjectNode without(ObjectNode cluster, String path) {
    int dot = path.lastIndexOf('.');
    String section = dot < 0 ? "" : "/" + path.substring(0, dot).replace('.', '/');
    if (cluster.at("/spec" + section) instanceof ObjectNode parent) {
      parent.remove(path.substring(dot + 1));
    }
    return cluster;
  }

  private ObjectNode resource() {
    var cluster = JsonNodeFactory.instance.objectNode();
    cluster.put("apiVersion", "zookeeper.quorate.dev/v1beta1").put("kind", "ZookeeperCluster");
    cluster.putObject("metadata").put("name", "zk").put("namespace", "ns").put("uid", "u");
    cluster.set("spec", given.deepCopy());
    return cluster;
  }

  /** Runs the operator's validation on the resource. */
  public static ValidationResult validate(ObjectNode cluster) {
    return VALIDATOR.validate(
        Serialization.unmarshal(cluster.toString(), ZookeeperCluster.class),
        new ValidationContext(
            OperatorDefaults.builtIn().withBackupImage(new JobImage("quorate:test", List.of())),
            Optional.empty()));
  }

  /** Returns the ensemble that the resource describes. Fails if the resource is invalid. */
  public static Ensemble toEnsemble(ObjectNode cluster) {
    var validationResult = validate(cluster);
    assertThat(validationResult).as("%s", cluster).isInstanceOf(ValidationResult.Valid.class);
    return ((ValidationResult.Valid) validationResult).ensemble();
  }

  @Override
  public String toString() {
    return field.path();
  }
}
