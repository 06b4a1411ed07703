package dev.quorate.ensemble.state.health;

import dev.quorate.model.kubernetes.MemberMount;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The known causes of a crash of a member's container. Each is recognized by phrases from the
 * shell, the JVM or ZooKeeper in the termination message, and has an explanation for the user. The
 * first matching constant wins. Causes outside ZooKeeper come first, because they also trigger
 * ZooKeeper's own error messages.
 */
public enum CrashCause {
  NO_SHELL(
      "the image has no bash, so it is not a ZooKeeper image; correct spec.image",
      "exec: \"/bin/bash\""),
  NOT_ZOOKEEPER(
      "the image has no zkServer.sh on its PATH, so it is not a ZooKeeper image; correct spec.image",
      "zkServer.sh: not found",
      "zkServer.sh: command not found",
      "zkServer.sh: No such file or directory"),
  NO_JAVA(
      "the image has no Java runtime; correct spec.image",
      "java could not be found",
      "java: not found",
      "java: command not found"),
  OTHER_PROCESSOR(
      "the image is built for a different CPU architecture than"
          + " the node; use a matching image or node",
      "exec format error",
      "Exec format error",
      "cannot execute binary file"),
  JAVA_TOO_OLD(
      "the Java version in the image is too old for its ZooKeeper version; correct spec.image",
      "UnsupportedClassVersionError"),
  NO_MEMORY_FOR_HEAP(
      "the JVM cannot allocate the memory that it needs; lower spec.jvm.heap,"
          + " or raise the memory limit in spec.pod.resources",
      "Could not reserve enough space",
      "Could not allocate compressed class space",
      "insufficient memory for the Java Runtime Environment",
      "unable to create native thread"),
  HEAP_FULL(
      "the JVM heap is full; raise both spec.jvm.heap and the memory limit in spec.pod.resources",
      "java.lang.OutOfMemoryError"),
  JVM_FILE_NOT_WRITABLE(
      "an option in spec.jvm names a file that the JVM cannot write; use a path under "
          + MemberMount.LOGS.path(),
      "Error opening log file",
      "not able to write to file"),
  BAD_JVM_FLAG(
      "the JVM cannot start with its options; correct spec.jvm",
      "Could not create the Java Virtual Machine",
      "Error occurred during initialization of "),
  NO_ACCESS_RULES(
      "the ensemble has access rules, and the ZooKeeper in this image cannot enforce them; revert"
          + " spec.image or spec.version, and do not set skipACL",
      "The access rules cannot be enforced"),
  NO_SPACE(
      "a volume is full; raise the size in spec.storage",
      "No space left on device",
      "Disk quota exceeded"),
  VOLUME_NOT_WRITABLE(
      "a volume is read-only or is owned by a different user; replace the member if its disk has failed,"
          + " or check securityContext.fsGroup in spec.pod",
      "Read-only file system",
      "Cannot write to data directory",
      "Cannot write to snap directory",
      "Unable to create data directory",
      "Unable to create snap directory"),
  NOT_PERMITTED(
      "the server has no permission to access a file; check the owner of"
          + " the volume (securityContext.fsGroup in spec.pod)",
      "Permission denied",
      "AccessDeniedException",
      "Operation not permitted"),
  NODE_TOO_LARGE(
      "the data contains a transaction or znode that is larger than jute.maxbuffer allows",
      OversizedRecord.MESSAGE),
  BAD_DATA(
      "ZooKeeper cannot load the data on the volume",
      "Unable to run quorum server",
      "Unable to load database on disk",
      "No snapshot found, but there are log entries",
      "is less than the current epoch",
      "is older than the last zxid"),
  PORT_IN_USE(
      "another process uses one of ZooKeeper's ports; check"
          + " hostNetwork and the sidecars in spec.pod.template",
      "Address already in use"),
  NOT_ITS_ADDRESS(
      "the member's DNS name does not resolve to its pod IP;"
          + " check the DNS of the Kubernetes cluster",
      "Cannot assign requested address"),
  PORT_NOT_BOUND(
      "cannot bind the election port: another process uses it, or the"
          + " member's DNS name does not resolve to its pod IP",
      "I won't be able to participate in leader election any longer"),
  NOT_LISTED(
      "the member's server ID is missing from the configuration that it started with",
      "not in the peer list"),
  NO_IDENTITY("the myid file is missing from the data volume", "myid file is missing"),
  CLASS_MISSING(
      "a Java class named in spec.config or spec.jvm is missing from the"
          + " image; correct the class name or spec.image",
      "metrics provider class was not found",
      "ClassNotFoundException",
      "NoClassDefFoundError"),
  BAD_STORE(
      "a key store or trust store cannot be read", "KeyManagerException", "TrustManagerException"),
  BAD_CONFIGURATION(
      "ZooKeeper rejects its configuration; correct spec.config",
      "Invalid config, exiting abnormally");

  private final String explanation;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> phrases;

  private final Pattern pattern;

  CrashCause(String explanation, String... marks) {
    this.explanation = explanation;
    this.phrases = List.of(marks);
    this.pattern =
        Pattern.compile(Stream.of(marks).map(Pattern::quote).collect(Collectors.joining("|")));
  }

  /** Returns the cause and what the user can do about it. */
  public String explanation() {
    return explanation;
  }

  /** Returns the explanation, with the value to set if the termination message reveals one. */
  String explanation(String message) {
    return OversizedRecord.findInTerminationMessage(message)
        .filter(_ -> this == NODE_TOO_LARGE)
        .map(found ->
            "%s; set jute.maxbuffer to %d in spec.config"
                .formatted(explanation, found.requiredLimit()))
        .orElse(explanation);
  }

  /** Returns the phrases, any of which identifies this cause. */
  List<String> phrases() {
    return phrases;
  }

  /** Returns the first phrase of this cause that occurs in the message. */
  public Optional<String> findPhrase(String message) {
    return pattern.matcher(message).results().map(MatchResult::group).findFirst();
  }

  public static Optional<CrashCause> of(String message) {
    return Arrays.stream(values())
        .filter(cause -> cause.findPhrase(message).isPresent())
        .filter(cause ->
            cause != NODE_TOO_LARGE
                || OversizedRecord.findInTerminationMessage(message).isPresent())
        .findFirst();
  }
}
