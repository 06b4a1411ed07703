package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.ensemble.diagnosis.MessageMarkdown;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.testing.GeneratedBlock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the status reference has every condition, reason and member state. */
class TroubleshootingPageTest {
  private static final Path PAGE = Path.of("docs/reference/status.md");
  private static final String HEADER =
      "| Reason | Event type | Meaning | What to do |\n|---|---|---|---|\n";

  @Test
  void pageListsEveryReasonWithItsRemedy() throws Exception {
    var table =
        Arrays.stream(Reason.values())
            .sorted(Comparator.comparing(Reason::text))
            .map(TroubleshootingPageTest::row)
            .collect(Collectors.joining("\n", HEADER, "\n"));
    new GeneratedBlock(PAGE, "reasons").assertUpToDate("\n" + table + "\n", getClass());
  }

  private static String row(Reason reason) {
    return "| `%s` | %s | %s | %s |"
        .formatted(reason.text(), eventType(reason), cell(reason.meaning()), cell(reason.remedy()));
  }

  private static String cell(String text) {
    return MessageMarkdown.of(text).replace("|", "\\|");
  }

  private static String eventType(Reason reason) {
    if (!EventReasons.all().contains(reason)) {
      return "";
    }
    return reason.isWarning() ? "Warning" : "Normal";
  }

  @Test
  void everyMemberWarningHasAnEvent() {
    assertThat(EventReasons.all())
        .containsAll(
            Arrays.stream(MemberState.values())
                .map(MemberState::reason)
                .filter(Reason::isWarning)
                .toList());
  }

  /**
   * Every reason, condition type and member state in the status is a valid argument of {@code
   * kubectl zk explain}.
   */
  @Test
  @Tag("slow")
  void explainCommandKnowsEveryStatusValue() {
    var cliRunner = CliRunner.using(Path.of("none"));
    var values =
        Stream.of(
                Arrays.stream(Reason.values()).map(Reason::text),
                Arrays.stream(ConditionType.values()).map(ConditionType::text),
                Arrays.stream(MemberState.values()).map(MemberState::text),
                Stream.of("NotExamined", "NoProblemFound"))
            .flatMap(all -> all);

    assertThat(values)
        .allSatisfy(value ->
            assertThat(cliRunner.run("explain", value).out()).startsWith("# " + value + "\n"));
    assertThat(cliRunner.run("explain", "Missing").out().replace('\n', ' '))
        .contains("Reason: `PodMissing`", "What to do: " + Reason.POD_MISSING.remedy());
  }

  @Test
  void pageNamesEveryConditionAndMemberState() throws Exception {
    String page = Files.readString(PAGE);

    assertThat(page)
        .contains(Arrays.stream(ConditionType.values()).map(t -> "`" + t.text() + "`").toList());
    assertThat(page)
        .contains(
            Arrays.stream(MemberState.values())
                .map(s -> "| `%s` | `%s` |".formatted(s.text(), s.reason().text()))
                .toList());
  }
}
