package dev.quorate.ensemble.planner.adoption;

import dev.quorate.ensemble.state.SourceDirectories;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.VolumePath;
import java.util.Optional;

/**
 * Compares the directories of a pod that is to be adopted with those that a member would use. A
 * member that looked elsewhere would start without the data, or without the newest writes.
 */
record DirectoryCheck(String pod, SourceDirectories actual, DataLayout desired) {
  private static final String DATA_VOLUME = MemberMount.DATA.volume();

  /** Returns a proven difference and its remedy. */
  Optional<String> findDifference() {
    return checkData().or(this::checkLog).or(this::checkMount);
  }

  private Optional<String> checkData() {
    return actual
        .data()
        .filter(data -> !data.location().equals(Optional.of(memberData())))
        .map(data ->
            data.location()
                .filter(place -> place.volume().equals(DATA_VOLUME))
                .map(place -> wrongSubPath(place.path()))
                .orElseGet(() -> notRead("dataDir", data)));
  }

  private Optional<String> checkLog() {
    var memberLog =
        desired.hasLogVolume() ? new VolumePath(MemberMount.DATALOG.volume(), "") : memberData();
    return actual
        .log()
        .filter(log -> !log.location().equals(Optional.of(memberLog)))
        .map(log -> notRead("dataLogDir", log));
  }

  private Optional<String> checkMount() {
    String mounted = actual.mountedSubPath();
    return Optional.of(
            ("pod %s mounts only the directory %s of its data volume, but spec.adopt.subPath is not in it; kubectl zk adopt"
                    + " check --manifest prints the right value")
                .formatted(pod, mounted))
        .filter(_ -> !mounted.isEmpty() && !(desired.subPath() + "/").startsWith(mounted + "/"));
  }

  private VolumePath memberData() {
    return new VolumePath(DATA_VOLUME, desired.subPath());
  }

  private String wrongSubPath(String path) {
    return path.isEmpty()
        ? "pod %s has its data in the root of its volume; remove spec.adopt.subPath".formatted(pod)
        : "pod %s has its data in the directory %s of its volume; set spec.adopt.subPath to %2$s"
            .formatted(pod, path);
  }

  private String notRead(String setting, SourceDirectories.Directory directory) {
    return "pod %s has the %s %s, which %s; do not change the source for this, because kubectl zk adopt check shows a safe way"
        .formatted(
            pod,
            setting,
            directory.path(),
            directory.location().isEmpty()
                ? "is on no volume and would be lost in a restart"
                : "members would not read");
  }
}
