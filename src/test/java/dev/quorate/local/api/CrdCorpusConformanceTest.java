package dev.quorate.local.api;

import static dev.quorate.local.api.ClusterCrd.CLUSTERS_PATH;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.apiserver.SharedControlPlane;
import dev.quorate.local.api.ApiUnderTest.Response;
import dev.quorate.local.api.store.Json;
import dev.quorate.testing.ValidationCorpusFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the shipped CRD rejects exactly the fields that each file of the validation corpus
 * lists. The expected results come from the validation of Kubernetes 1.34.
 */
@ResourceLock(SharedControlPlane.LOCK)
class CrdCorpusConformanceTest {
  /**
   * The API server adds this message when the schema validation fails and CEL rules cannot be
   * evaluated.
   */
  private static final String RULES_NOT_CHECKED = "some validation rules were not checked";

  @RegisterExtension static final ApiUnderTest api = new ApiUnderTest();

  @BeforeAll
  static void applyCrd() throws IOException {
    ClusterCrd.apply(api, "corpus");
  }

  static Stream<ValidationCorpusFile> files() {
    return ValidationCorpusFile.all();
  }

  @ParameterizedTest
  @MethodSource("files")
  void apiServerReportsTheViolationsListedInTheCorpusFile(ValidationCorpusFile file) {
    assertThat(causesOf(write(file)))
        .containsExactlyInAnyOrderElementsOf(file.expectedFromApiServer());
  }

  /**
   * The API server and the operator normally agree. A file for which they differ must state the
   * reason.
   */
  @ParameterizedTest
  @MethodSource("files")
  void apiServerAndOperatorAgreeUnlessTheFileExplainsWhy(ValidationCorpusFile file) {
    boolean serverAccepts = write(file).status() < 300;
    boolean operatorAccepts = file.expectedFromOperator().equals(List.of("accepted"));

    assertThat(serverAccepts == operatorAccepts)
        .as("%s: agreement", file)
        .isEqualTo(file.reasonForDifference().isEmpty());
  }

  private static Response write(ValidationCorpusFile file) {
    if (file.before().isEmpty()) {
      return api.create(CLUSTERS_PATH, inTestNamespace(file.after()));
    }
    Response stored = api.create(CLUSTERS_PATH, inTestNamespace(file.before().get()));
    assertThat(stored.status()).as("%s", stored.body()).isEqualTo(201);
    return api.put(
        CLUSTERS_PATH + "/" + stored.text("/metadata/name"), updatedObject(file, stored));
  }

  private static JsonNode updatedObject(ValidationCorpusFile file, Response stored) {
    try {
      var after = Json.parseYaml(inTestNamespace(file.after()));
      after
          .withObject("/metadata")
          .put("resourceVersion", stored.text("/metadata/resourceVersion"));
      return after;
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String inTestNamespace(String yaml) {
    return yaml.replace("namespace: default", "namespace: " + api.namespace());
  }

  /** Returns the causes as {@code field: message}, without the value that the server quotes. */
  private static List<String> causesOf(Response response) {
    if (response.status() < 300) {
      return List.of("accepted");
    }
    var causes = new ArrayList<String>();
    for (JsonNode cause : response.body().at("/details/causes")) {
      String field = cause.path("field").asText();
      String message =
          cause
              .path("message")
              .asText()
              .replaceFirst("(?s)^Invalid value: (\"[^\"]*\"|\\{.*?\\}|\\[.*?\\]|[^:]*): ", "");
      if (!message.contains(RULES_NOT_CHECKED)) {
        causes.add(field.equals("<nil>") ? message : field + ": " + message);
      }
    }
    return List.copyOf(causes);
  }
}
