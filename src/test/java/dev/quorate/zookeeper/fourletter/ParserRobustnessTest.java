package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Feeds truncated, corrupted and random input to the four-letter word parsers. No parser may throw,
 * or report anything that the input does not contain.
 */
@Tag("slow")
class ParserRobustnessTest {

  static List<String> serving() {
    return List.of("leader", "follower", "observer", "leader-prometheus", "read-only");
  }

  @ParameterizedTest
  @MethodSource("serving")
  void truncatedSrvrIsCompleteOrUnreadable(String state) {
    var text = RecordedAnswers.text("3.9.5", state, FourLetterCommand.SRVR);
    for (int length = 0; length < text.length(); length++) {
      var prefix = text.substring(0, length);
      switch (SrvrReport.read(new FourLetterResponse.Text(prefix))) {
        case ParsedResponse.Report<SrvrReport> report ->
            // Only the line about proposal sizes, which is not used, may be missing.
            assertThat(report).isEqualTo(SrvrReport.read(new FourLetterResponse.Text(text)));
        case ParsedResponse.Unreadable<SrvrReport>(var reason) -> assertThat(reason).isNotBlank();
        default -> assertThat(prefix).as("a report or nothing").isNull();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("serving")
  void truncatedMntrNeverReportsAWrongValue(String state) {
    var text = RecordedAnswers.text("3.9.5", state, FourLetterCommand.MNTR);
    var complete = report(MntrReport.read(new FourLetterResponse.Text(text)));
    for (int length = 0; length < text.length(); length++) {
      var parsedResponse = MntrReport.read(new FourLetterResponse.Text(text.substring(0, length)));
      if (parsedResponse instanceof ParsedResponse.Report<MntrReport>(var mntr)) {
        assertThat(mntr.version()).isEqualTo(complete.version());
        assertThat(mntr.serverState()).isEqualTo(complete.serverState());
        assertThat(Arrays.stream(MntrGauge.values()))
            .allMatch(g -> mntr.value(g).isEmpty() || mntr.value(g).equals(complete.value(g)));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("serving")
  void truncatedConfNeverReportsAMembership(String state) {
    var text = RecordedAnswers.text("3.9.5", state, FourLetterCommand.CONF);
    var complete = report(ConfReport.read(new FourLetterResponse.Text(text)));
    for (int length = 0; length < text.length(); length++) {
      var parsedResponse = ConfReport.read(new FourLetterResponse.Text(text.substring(0, length)));
      if (parsedResponse instanceof ParsedResponse.Report<ConfReport>(var conf)) {
        assertThat(conf.serverId()).isEqualTo(complete.serverId());
        assertThat(conf.membership()).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"RUOK", "ISRO"})
  void randomBytesAreUnreadable(FourLetterCommand fourLetterCommand) {
    var random = new Random(4);
    for (int i = 0; i < 2000; i++) {
      var bytes = new byte[random.nextInt(400)];
      random.nextBytes(bytes);
      for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
        var parsedResponse =
            Parsers.read(
                fourLetterCommand, new FourLetterResponse.Text(new String(bytes, charset)));
        assertThat(parsedResponse).isInstanceOf(ParsedResponse.Unreadable.class);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"RUOK", "ISRO"})
  void utf16ResponseIsUnreadable(FourLetterCommand fourLetterCommand) {
    var bytes =
        RecordedAnswers.text("3.9.5", "leader", fourLetterCommand)
            .getBytes(StandardCharsets.UTF_16);
    var text = new String(bytes, StandardCharsets.UTF_8);

    assertThat(Parsers.read(fourLetterCommand, new FourLetterResponse.Text(text)))
        .isInstanceOf(ParsedResponse.Unreadable.class);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"RUOK", "ISRO"})
  void twoConcatenatedResponsesAreUnreadable(FourLetterCommand fourLetterCommand) {
    var text = RecordedAnswers.text("3.9.5", "leader", fourLetterCommand);

    assertThat(Parsers.read(fourLetterCommand, new FourLetterResponse.Text(text + text)))
        .isInstanceOf(ParsedResponse.Unreadable.class);
  }

  @Test
  void corruptedSrvrReportsOnlyValuesThatItContains() {
    var random = new Random(9);
    var original = RecordedAnswers.text("3.9.5", "leader", FourLetterCommand.SRVR);
    for (int i = 0; i < 20_000; i++) {
      var text = corrupt(original, random);
      if (SrvrReport.read(new FourLetterResponse.Text(text))
          instanceof ParsedResponse.Report<SrvrReport>(var srvr)) {
        var mode = srvr.mode().name().toLowerCase(Locale.ROOT).replace('_', '-');
        assertThat(text).contains("Mode: " + mode + "\n", "Zookeeper version: " + srvr.version());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"RUOK", "ISRO"})
  void corruptedResponseNeverCausesAnException(FourLetterCommand fourLetterCommand) {
    var random = new Random(16);
    var original = RecordedAnswers.text("3.9.5", "leader", fourLetterCommand);
    for (int i = 0; i < 1000; i++) {
      var text = corrupt(original, random);
      assertThatCode(() -> Parsers.read(fourLetterCommand, new FourLetterResponse.Text(text)))
          .doesNotThrowAnyException();
    }
  }

  /** Overwrites, removes or duplicates a few characters. */
  private static String corrupt(String text, Random random) {
    var corrupted = new StringBuilder(text);
    for (int i = random.nextInt(1, 4); i > 0 && !corrupted.isEmpty(); i--) {
      int index = random.nextInt(corrupted.length());
      switch (random.nextInt(3)) {
        case 0 -> corrupted.setCharAt(index, (char) random.nextInt(256));
        case 1 ->
            corrupted.delete(index, Math.min(corrupted.length(), index + random.nextInt(1, 40)));
        default -> corrupted.insert(index, corrupted.charAt(index));
      }
    }
    return corrupted.toString();
  }

  private static <T> T report(ParsedResponse<T> parsedResponse) {
    assertThat(parsedResponse).isInstanceOf(ParsedResponse.Report.class);
    return ((ParsedResponse.Report<T>) parsedResponse).value();
  }
}
