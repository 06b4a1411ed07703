package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.screen.ManualFormatter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the formatting of documentation for a terminal, where links cannot be followed. */
class ManualFormatterTest {

  private static final List<String> STATUS_PAGE =
      List.of(
          "| Condition | True means |",
          "|---|---|",
          "| `Ready` | All voters serve. |",
          "",
          "| State | Reason | Meaning |",
          "|---|---|---|",
          "| `Synced` | `MemberSynced` | The member has all data. |");

  private static List<String> format(String... markdown) {
    return ManualFormatter.format(List.of(markdown));
  }

  @Test
  void linksBecomeNamesOrPaths() {
    assertThat(
            format("1. See [NoQuorum](NoQuorum.md) and **the**", "    [guide](../how-to/x.md#y)."))
        .containsExactly("1. See NoQuorum and the guide (docs/how-to/x.md).");
  }

  @Test
  void commentsAreLeftOut() {
    assertThat(format("# Title", "<!-- Generated -->", "", "Text."))
        .containsExactly("# Title", "", "Text.");
  }

  @Test
  void fencedCodeIsIndentedAndOtherwiseUnchanged() {
    assertThat(
            format(
                "1. Run:",
                "",
                "    ```sh",
                "    # [a](b)",
                "",
                "      | cat",
                "    ```",
                "",
                "    Then",
                "    wait."))
        .containsExactly(
            "1. Run:", "", "        # [a](b)", "", "          | cat", "", "    Then wait.");
  }

  @Test
  void callOutBecomesAParagraphWithATitle() {
    assertThat(
            format(
                "    > [!WARNING]",
                "    > This deletes",
                "    > data.",
                "",
                "> [!NOTE]",
                "> Wait."))
        .containsExactly("    Warning: This deletes data.", "", "Note: Wait.");
  }

  @Test
  void tableBecomesAListWithoutItsHeader() {
    assertThat(
            format(
                "| State | Action |", "|---|---|", "| `Pending` | a \\| b |", "| Other | wait |"))
        .containsExactly("- `Pending`: a | b", "- Other: wait");
  }

  @Test
  void termIsExplainedWithTheHeadersOfItsTable() {
    assertThat(ManualFormatter.explainTerm("ready", STATUS_PAGE))
        .contains(List.of("# Ready", "", "True means: All voters serve."));
    assertThat(ManualFormatter.explainTerm("Gremlins", STATUS_PAGE)).isEmpty();
  }

  @Test
  void memberStateIsExplainedWithTheRemedyOfItsReason() {
    assertThat(ManualFormatter.explainTerm("Synced", STATUS_PAGE).orElseThrow())
        .contains("# Synced", "Reason: `MemberSynced`", "Meaning: The member has all data.")
        .anyMatch(line -> line.startsWith("What to do: "));
  }

  @Test
  void externalLinksAreKept() {
    assertThat(ManualFormatter.format(List.of("See [ZooKeeper](https://zookeeper.apache.org).")))
        .containsExactly("See [ZooKeeper](https://zookeeper.apache.org).");
  }
}
