package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.testing.EnsembleObjects;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicReference;

/** The custom resource in which the mistake is made. */
record Subject(Sandbox sandbox, String kind, String name) {
  private static final int UNPROCESSABLE = 422;
  private static final String NO_STATUS = "no status for the current spec";

  void apply(ObjectNode spec) {
    sandbox.apply(Specs.manifest(kind, name, spec).toString());
  }

  /** Saves the wait for the next periodic reconciliation. */
  void triggerReconciliation() {
    resource()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"annotations\": {\"example.com/at\": \"%s\"}}}"
                .formatted(Instant.now()));
  }

  /** Applies the spec, and returns the message if the API server rejects it. */
  Optional<String> tryToApply(ObjectNode spec) {
    try {
      apply(spec);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (e.getCode() != UNPROCESSABLE) {
        throw e;
      }
      return Optional.of(e.getStatus().getMessage());
    }
  }

  /** Deletes the resource, and waits until the objects that it owned are gone. */
  void delete() {
    resource().delete();
    Eventually.holds(
        name + " is deleted",
        () ->
            resource().get() == null
                && new EnsembleObjects(sandbox.client(), name)
                    .all()
                    .allMatch(object -> object.getMetadata().getOwnerReferences().isEmpty()),
        this::status);
  }

  /** Waits until the status contains all texts, and returns it. */
  String awaitStatus(List<String> texts) {
    var expected = texts.stream().map(sandbox::expand).toList();
    var seen = new AtomicReference<String>();
    Eventually.passes(() -> {
      seen.set(status());
      assertThat(seen.get()).as("status").contains(expected);
    });
    return seen.get();
  }

  /** Like {@link #status}, but fails until the operator has seen the current spec. */
  String currentStatus() {
    String status = status();
    assertThat(status).isNotEqualTo(NO_STATUS);
    return status;
  }

  /** Returns the conditions, blockers and member states, if they refer to the current spec. */
  String status() {
    var resource =
        sandbox
            .client()
            .getKubernetesSerialization()
            .convertValue(resource().get(), JsonNode.class);
    if (resource == null
        || resource.at("/metadata/generation").asLong()
            != resource.at("/status/observedGeneration").asLong()) {
      return NO_STATUS;
    }
    var lines = new StringJoiner("\n");
    for (var condition : resource.at("/status/conditions")) {
      lines.add(
          "%s=%s %s"
              .formatted(
                  condition.path("type").asText(),
                  condition.path("status").asText(),
                  describe(condition)));
    }
    resource.at("/status/blocked").forEach(blocker -> lines.add("blocked " + describe(blocker)));
    for (var member : resource.at("/status/members")) {
      lines.add(
          "%s %s: %s"
              .formatted(
                  member.path("name").asText(),
                  member.path("state").asText(),
                  member.path("message").asText()));
    }
    return lines.toString();
  }

  private static String describe(JsonNode entry) {
    return entry.path("reason").asText() + ": " + entry.path("message").asText();
  }

  private Resource<GenericKubernetesResource> resource() {
    var type =
        new ResourceDefinitionContext.Builder()
            .withGroup("zookeeper.quorate.dev")
            .withVersion("v1beta1")
            .withKind(kind)
            .withPlural(kind.toLowerCase(Locale.ROOT) + "s")
            .withNamespaced(true)
            .build();
    return sandbox.client().genericKubernetesResources(type).withName(name);
  }
}
