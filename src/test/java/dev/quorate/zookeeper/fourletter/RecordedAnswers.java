package dev.quorate.zookeeper.fourletter;

import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads and writes the files in which {@link AnswerRecorder} stores the responses of real servers.
 */
public final class RecordedAnswers {
  static final Path FOLDER = Path.of("src/test/resources/zookeeper/words");

  private static final String NO_ANSWER = "(no answer: ";

  private RecordedAnswers() {}

  /** Returns the recorded ZooKeeper versions, sorted by name. */
  public static List<String> versions() {
    return subdirectoryNames(FOLDER);
  }

  /** Returns the member states that were recorded for a version, sorted by name. */
  static List<String> states(String version) {
    return subdirectoryNames(FOLDER.resolve(version));
  }

  private static List<String> subdirectoryNames(Path parent) {
    try (var folders = Files.list(parent)) {
      return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String serialize(FourLetterResponse fourLetterResponse) {
    return switch (fourLetterResponse) {
      case FourLetterResponse.Text(var text) -> text;
      case FourLetterResponse.Failed(var cause, _) -> NO_ANSWER + cause + ")\n";
    };
  }

  static FourLetterResponse read(
      String version, String state, FourLetterCommand fourLetterCommand) {
    var text = text(version, state, fourLetterCommand);
    if (text.startsWith(NO_ANSWER)) {
      var cause = Cause.valueOf(text.substring(NO_ANSWER.length(), text.indexOf(')')));
      return new FourLetterResponse.Failed(cause, "recorded");
    }
    return new FourLetterResponse.Text(text);
  }

  /** Returns the recorded response verbatim. */
  public static String text(String version, String state, FourLetterCommand fourLetterCommand) {
    try {
      return Files.readString(
          FOLDER.resolve(version).resolve(state).resolve(fourLetterCommand.text() + ".txt"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
