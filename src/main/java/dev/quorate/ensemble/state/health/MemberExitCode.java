package dev.quorate.ensemble.state.health;

import java.util.Arrays;
import java.util.Optional;

/**
 * The exit codes of a member's container and their meanings: those of ZooKeeper ({@code
 * org.apache.zookeeper.server.ExitCode}), those of the start script
 * (docs/troubleshooting/member-startup.md), and signals.
 */
public enum MemberExitCode {
  UNEXPECTED(1, "unexpected error; see the container log"),
  INVOCATION(2, "the configuration cannot be read"),
  DATA_DIRECTORY(3, "the data directory cannot be used"),
  ADMIN_SERVER(4, "the AdminServer cannot start"),
  TRANSACTION_LOG(10, "the snapshot or transaction log cannot be read or written"),
  UNMATCHED_COMMIT(12, "the server received a commit that does not match its pending proposal"),
  QUORUM_PACKET(13, "the server failed to process a packet from another member"),
  ELECTION_PORT(14, "the election port cannot be bound"),
  BAD_ENVIRONMENT(
      40,
      "an environment variable that the operator sets is missing"
          + " or changed; check spec.pod.template"),
  FOREIGN_VOLUME(41, "the volume belongs to another member, or does not fit the spec"),
  BAD_MEMBERSHIP(42, "the membership list is missing or incomplete"),
  NOBODY_TO_JOIN(43, "no other member is available to copy the data from"),
  NAME_UNRESOLVED(44, "the member's DNS name does not resolve to its pod IP"),
  WRITE_FAILED(45, "the volume cannot be written"),
  BAD_CONFIGURATION(46, "the configuration or the superuser's digest is missing"),
  DISK_WIPED(47, "the data volume is empty although the ensemble has already formed"),
  CONFIRMED_EMPTY(48, "the member confirms that it has no data, because the operator has asked"),
  KILLED(137, "killed with SIGKILL, by the kubelet or for lack of memory"),
  TERMINATED(143, "stopped with SIGTERM");

  /**
   * Marks the exit message of a member that has no data at all. The start script has a constant of
   * the same name. Running pods keep their script, so this text must not change.
   */
  public static final String EMPTY_VOLUME_MARKER = "the volume is empty";

  private final int code;
  private final String explanation;

  MemberExitCode(int code, String explanation) {
    this.code = code;
    this.explanation = explanation;
  }

  public int code() {
    return code;
  }

  /** Returns empty for a code without a specific meaning. */
  public static Optional<String> explanation(int code) {
    return Arrays.stream(values()).filter(e -> e.code == code).map(e -> e.explanation).findFirst();
  }
}
