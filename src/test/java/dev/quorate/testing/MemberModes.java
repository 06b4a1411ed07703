package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the mode that members report in {@code srvr}: {@code leader}, {@code follower}, {@code
 * observer} or {@link #NONE}.
 */
public final class MemberModes {
  /** The mode of a member that does not serve clients or does not respond. */
  public static final String NONE = "-";

  private static final Set<FourLetterResponse.Cause> TIMEOUT_CAUSES =
      Set.of(FourLetterResponse.Cause.CONNECT_TIMEOUT, FourLetterResponse.Cause.READ_TIMEOUT);

  private static final FourLetterClient FOUR_LETTER_CLIENT =
      new FourLetterClient(Duration.ofMillis(500));
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int LOG_TAIL_LINES = 25;

  private MemberModes() {}

  public static String of(ScriptedMember member) {
    return modeAt(member.address());
  }

  /** Returns the mode of the server at the address. */
  public static String modeAt(String address) {
    return parseMode(query(address, FourLetterCommand.SRVR));
  }

  /**
   * Returns the mode of the server at the address, or empty after a timeout, which proves nothing
   * about the server.
   */
  public static Optional<String> modeUnlessTimedOut(String address) {
    return switch (queryPlaintextOrTls(address, FourLetterCommand.SRVR)) {
      case FourLetterResponse.Text(var text) -> Optional.of(parseMode(text));
      case FourLetterResponse.Failed failed ->
          Optional.of(NONE).filter(_ -> !TIMEOUT_CAUSES.contains(failed.cause()));
    };
  }

  private static FourLetterResponse queryPlaintextOrTls(String address, FourLetterCommand command) {
    var plain = FOUR_LETTER_CLIENT.send(address, 2181, command, TIMEOUT);
    return plain instanceof FourLetterResponse.Failed failed
            && failed.cause() == FourLetterResponse.Cause.REFUSED
        ? FOUR_LETTER_CLIENT.overTls().send(address, 2281, command, TIMEOUT)
        : plain;
  }

  private static String parseMode(String srvr) {
    return srvr.lines()
        .filter(line -> line.startsWith("Mode: "))
        .map(line -> line.substring("Mode: ".length()))
        .findFirst()
        .orElse(NONE);
  }

  /** Returns the epoch of the last zxid of the server at the address, or 0 if it is not serving. */
  public static long epoch(String address) {
    return query(address, FourLetterCommand.SRVR)
        .lines()
        .filter(line -> line.startsWith("Zxid: 0x"))
        .mapToLong(line -> Long.parseUnsignedLong(line.substring("Zxid: 0x".length()), 16) >>> 32)
        .findFirst()
        .orElse(0);
  }

  /** Returns the modes of the members, in the order of the list. */
  public static List<String> of(List<ScriptedMember> members) {
    return members.stream().map(MemberModes::of).toList();
  }

  /** Waits until the members report the expected modes, in any order. */
  public static void await(List<ScriptedMember> members, String... expected) {
    Eventually.passes(
        () ->
            assertThat(of(members)).as("modes of the members").containsExactlyInAnyOrder(expected),
        () -> logTails(members));
  }

  private static String logTails(List<ScriptedMember> members) {
    return members.stream()
        .map(member ->
            "member %s: %s".formatted(member.id(), member.process().lastLines(LOG_TAIL_LINES)))
        .collect(Collectors.joining("\n"));
  }

  /**
   * Returns the member's response to a four-letter word command, or an empty string if the request
   * fails.
   */
  public static String query(ScriptedMember member, FourLetterCommand command) {
    return query(member.address(), command);
  }

  /**
   * Returns the server's response to a four-letter word command, or an empty string if the request
   * fails.
   */
  public static String query(String address, FourLetterCommand command) {
    return switch (queryPlaintextOrTls(address, command)) {
      case FourLetterResponse.Text(var text) -> text;
      case FourLetterResponse.Failed _ -> "";
    };
  }

  /** Returns the response to {@code conf}, without paths, sizes and the configuration version. */
  public static Map<String, String> settings(String address) {
    Map<String, String> settings = new TreeMap<>();
    query(address, FourLetterCommand.CONF)
        .lines()
        .map(line -> line.split("=", 2))
        .filter(entry -> entry.length == 2 && !entry[0].matches("data.*|version"))
        .forEach(entry -> settings.put(entry[0], entry[1]));
    return settings;
  }
}
