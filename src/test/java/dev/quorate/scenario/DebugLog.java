package dev.quorate.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.LogEvidence;
import dev.quorate.ensemble.state.health.CrashCause;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What members have logged at DEBUG.
 *
 * @param lines the lines at that level, and their stack traces
 */
public record DebugLog(List<String> lines) {
  private static final Pattern LEVEL = Pattern.compile("^(?:\\S+Z ([A-Z]+) |quorate: )");

  public static DebugLog of(List<String> log) {
    var lines = new ArrayList<String>();
    boolean isDebug = false;
    for (var line : log) {
      var level = LEVEL.matcher(line);
      if (level.find()) {
        isDebug = "DEBUG".equals(level.group(1));
      }
      if (isDebug) {
        lines.add(line);
      }
    }
    return new DebugLog(lines);
  }

  /** Neither the diagnosis nor the explanation of a crash may find anything in these lines. */
  public void assertShowsNoProblem() {
    assertThat(lines).isNotEmpty();
    assertThat(lines)
        .filteredOn(line -> !LogEvidence.scan(line).equals(LogEvidence.NONE))
        .isEmpty();
    assertThat(lines).filteredOn(line -> CrashCause.of(line).isPresent()).isEmpty();
  }

  public void assertLacks(String secret) {
    assertLacks(secret.getBytes(UTF_8));
  }

  /** Also looks for the encodings in which ZooKeeper and its libraries print bytes. */
  public void assertLacks(byte[] secret) {
    assertThat(lines).isNotEmpty();
    for (var form :
        List.of(
            new String(secret, UTF_8),
            HexFormat.of().formatHex(secret),
            Base64.getEncoder().withoutPadding().encodeToString(secret))) {
      assertThat(lines.stream().filter(line -> line.contains(form)).limit(3)).isEmpty();
    }
  }
}
