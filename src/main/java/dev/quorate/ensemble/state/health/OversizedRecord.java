package dev.quorate.ensemble.state.health;

import static dev.quorate.model.ByteSize.MEBIBYTE;

import dev.quorate.model.spec.RecordLimit;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A transaction or znode that a server rejects because it is larger than the {@link RecordLimit}
 * ({@code jute.maxbuffer}). It is parsed from the server's log or termination message.
 *
 * @param bytes its size, as the server logged it
 */
public record OversizedRecord(long bytes) {
  static final String MESSAGE = "Unreasonable length = ";

  /**
   * A larger or negative length comes from corrupt data: any text read as a length gives such a
   * value.
   */
  private static final long LARGEST_PLAUSIBLE = 512 * MEBIBYTE;

  private static final Pattern LENGTH = Pattern.compile(MESSAGE + "(\\d{1,10})");

  /** A malformed client request causes the same message, but has none of these stack frames. */
  private static final Pattern FROM_LEADER_OR_DISK =
      Pattern.compile(
          LENGTH.pattern()
              + ".{0,400}?(QuorumPacket\\.deserialize|DataNode\\.deserialize|Util\\.readTxnBytes)",
          Pattern.DOTALL);

  /** A server logs this when it has synced, so it could read every record up to then. */
  private static final String SYNCED = " - broadcast";

  public static Optional<OversizedRecord> findInTerminationMessage(String message) {
    return find(LENGTH, message);
  }

  /** Finds the record that a server has failed to read since it last synced. */
  public static Optional<OversizedRecord> findInLog(String log) {
    return find(FROM_LEADER_OR_DISK, log.substring(Math.max(0, log.lastIndexOf(SYNCED))));
  }

  private static Optional<OversizedRecord> find(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .map(found -> Long.parseLong(found.group(1)))
        .filter(bytes -> bytes <= LARGEST_PLAUSIBLE)
        .max(Long::compare)
        .map(OversizedRecord::new);
  }

  /**
   * Returns the value of jute.maxbuffer with which a server can read the record. This key is
   * recommended because a change of jute.maxbuffer.extrasize does not restart any member.
   */
  public long requiredLimit() {
    return Math.ceilDiv(bytes, MEBIBYTE) * MEBIBYTE;
  }
}
