package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.SrvrReport.Latency;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SrvrReportTest {
  private static final String RESPONSE =
      """
      Zookeeper version: 3.9.5-293c895a8d966a3ecb92872be4a1daf87d725da2, built on 2026-02-11 20:18 UTC
      Latency min/avg/max: 0/0.4286/17
      Received: 31
      Sent: 30
      Connections: 4
      Outstanding: 2
      Zxid: 0x30000002a
      Mode: leader
      Node count: 125
      Proposal sizes last/min/max: 160/48/160
      """;

  @Test
  void parserReadsEveryField() {
    assertThat(read(RESPONSE))
        .isEqualTo(
            new ParsedResponse.Report<>(
                new SrvrReport(
                    "3.9.5",
                    ServerMode.LEADER,
                    0x3_0000_002aL,
                    new Latency(0, 0.4286, 17),
                    31,
                    30,
                    4,
                    2,
                    125)));
  }

  @Test
  void zxidWithTheHighBitSetIsParsed() {
    assertThat(read(RESPONSE.replace("0x30000002a", "0xffffffff00000001")))
        .isInstanceOfSatisfying(
            ParsedResponse.Report.class,
            r -> assertThat(((SrvrReport) r.value()).zxid()).isEqualTo(0xffff_ffff_0000_0001L));
  }

  @ParameterizedTest
  @CsvSource({
    "3.10.0-SNAPSHOT-1a2b, 3.10.0-SNAPSHOT",
    "3.9.3-2-1a2b, 3.9.3-2",
    "3.8.4.7-1a2b, 3.8.4.7",
    "3.9.5-, 3.9.5"
  })
  void versionIsSeparatedFromTheRevision(String printed, String version) {
    var answer = RESPONSE.replace("3.9.5-293c895a8d966a3ecb92872be4a1daf87d725da2", printed);

    assertThat(read(answer))
        .isInstanceOfSatisfying(
            ParsedResponse.Report.class,
            r -> assertThat(((SrvrReport) r.value()).version()).isEqualTo(version));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Mode: leader | Mode: dictator | unknown mode: 'dictator'",
        "Mode: leader | Mood: leader | the response has no field 'Mode'",
        "Mode: leader | Mode leader | invalid line: 'Mode leader'",
        "Sent: 30 | Mode: follower | a field appears twice: 'Mode'",
        "Sent: 30 | Sent: many | Sent is not a number: 'many'",
        "0/0.4286/17 | 0/17 | invalid min/avg/max latency: '0/17'",
        "0/0.4286/17 | 0/NaN/17 | average latency is not a number: 'NaN'",
        "0x30000002a | 30000002a | invalid zxid: '30000002a'",
        "0x30000002a | 0x1ffffffffffffffff | Zxid is not a hexadecimal number: '1ffffffffffffffff'",
        "3.9.5-293c | three.nine-293c | invalid ZooKeeper version:"
            + " 'three.nine-293c895a8d966a3ecb92872be4a1daf87d725da2, built o…'"
      })
  void invalidResponseIsUnreadableWithAReason(
      String text, String replacement, String expectedMessage) {
    assertThat(read(RESPONSE.replace(text, replacement)))
        .isEqualTo(new ParsedResponse.Unreadable<>(expectedMessage));
  }

  @Test
  void responseWithoutAFinalLineBreakIsUnreadable() {
    assertThat(read(RESPONSE.stripTrailing()))
        .isEqualTo(
            new ParsedResponse.Unreadable<>(
                "the response is truncated: 'Proposal sizes last/min/max: 160/48/160'"));
  }

  @Test
  void notServingMessageIsRecognized() {
    assertThat(read("This ZooKeeper instance is not currently serving requests\n"))
        .isEqualTo(new ParsedResponse.NotServing<>());
  }

  private static ParsedResponse<SrvrReport> read(String text) {
    return SrvrReport.read(new FourLetterResponse.Text(text));
  }
}
