package dev.quorate.local.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.SharedControlPlane;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the server under test gives the same responses as a real API server did. The requests
 * and the recorded responses are in {@code src/test/resources/local/answers}.
 *
 * <ul>
 *   <li>{@code == title} starts a case, which runs in its own namespace, written as {@code @}.
 *       Requests before the first case run at the start of every case.
 *   <li>A request is a line in the syntax of {@link ScriptedApiClient}. It must succeed unless it
 *       contains a {@code ?}, in which case the next line is its expected response.
 *   <li>A request after {@code await} is repeated until it gets the expected response, which is
 *       written by hand. All other responses are recorded by running this test against a real API
 *       server with {@code -Dquorate.refresh=true}.
 * </ul>
 */
@Tag("slow")
@Tag("apiserver")
@RequiresPosix
@ResourceLock(SharedControlPlane.LOCK)
class RecordedResponseConformanceTest {
  private static final Path RECORDINGS_DIRECTORY = Path.of("src/test/resources/local/answers");
  private static final String RESPONSE_INDENT = "  ";
  private static final String AWAIT_PREFIX = "await ";

  @RegisterExtension static final ApiUnderTest api = new ApiUnderTest();
  @TempDir private static Path home;

  static Stream<Arguments> cases() throws IOException {
    List<Arguments> cases = new ArrayList<>();
    for (var name : List.of("objects", "apply", "deletion", "custom-resources", "statefulsets")) {
      var file = RECORDINGS_DIRECTORY.resolve(name + ".txt");
      Files.readAllLines(file).stream()
          .filter(line -> line.startsWith("== "))
          .forEach(title -> cases.add(Arguments.of(title, file)));
    }
    return cases.stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  void responsesMatchThoseRecordedFromARealApiServer(String title, Path file) throws Exception {
    var lines = new ArrayList<>(Files.readAllLines(file));
    var scriptedApiClient = new ScriptedApiClient(api, RECORDINGS_DIRECTORY, home);
    var softly = new SoftAssertions();
    boolean isRecording = api.isReal() && Boolean.getBoolean("quorate.refresh");
    for (int lineIndex : requestLinesOf(title, lines)) {
      String request = lines.get(lineIndex);
      if (request.startsWith(AWAIT_PREFIX)) {
        Eventually.passes(() ->
            assertThat(
                    RESPONSE_INDENT
                        + scriptedApiClient.execute(request.substring(AWAIT_PREFIX.length())))
                .as(request)
                .isEqualTo(lines.get(lineIndex + 1)));
      } else if (!request.matches(".* \\?( .*)?")) {
        assertThat(scriptedApiClient.execute(request + " ? /message")).as(request).startsWith("20");
      } else if (isRecording) {
        lines.set(lineIndex + 1, RESPONSE_INDENT + scriptedApiClient.execute(request));
        Files.write(file, lines);
      } else {
        softly
            .assertThat(RESPONSE_INDENT + scriptedApiClient.execute(request))
            .as("%s:%d %s", file.getFileName(), lineIndex + 1, request)
            .isEqualTo(lines.get(lineIndex + 1));
      }
    }
    softly.assertAll();
  }

  private static List<Integer> requestLinesOf(String title, List<String> lines) {
    List<Integer> requests = new ArrayList<>();
    boolean inCase = true;
    for (int lineIndex = 0; lineIndex < lines.size(); lineIndex++) {
      if (lines.get(lineIndex).startsWith("== ")) {
        inCase = lines.get(lineIndex).equals(title);
      } else if (inCase && lines.get(lineIndex).matches("[a-z].*")) {
        requests.add(lineIndex);
      }
    }
    return requests;
  }
}
