package dev.quorate.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.RequiresLinux;
import dev.quorate.testing.VolumePermissions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** Tests the errors that user 1000 gets from real mounts and file permissions. */
@RequiresLinux
@Tag("slow")
class BackupVolumeErrorsTest {
  /** Runs in a private mount namespace, where the classes are also visible to the other user. */
  private static final String SCRIPT =
      """
      set -e
      java=$1 main=$2 setup=$3
      mkdir volume pod classes
      mount -t tmpfs -o size=64k,mode=755 volume volume
      head -c 32k /dev/zero >pod/file
      chown -R 1000 pod
      for entry in "${@:4}"; do
        target=classes/$((++count))
        if [[ -d $entry ]]; then mkdir $target; else touch $target; fi
        mount --bind "$entry" $target
        path+=$target:
      done
      eval "$setup"
      exec setpriv --reuid=1000 --regid=1000 --clear-groups \\
        "$java" -XX:-UsePerfData -Dslf4j.internal.verbosity=ERROR -cp "$path" "$main" volume/ns/zk pod/file
      """;

  private static final String WITH_BACKUP = "mkdir -p volume/ns/zk; echo data >volume/ns/zk/old; ";

  @TempDir Path folder;

  @BeforeEach
  void requireRoot() throws Exception {
    VolumePermissions.assumeRootAndOpenFolder(folder);
  }

  /** Returns the results of a write, a read, a lookup, a listing and a deletion. */
  private List<String> probe(String setup) throws Exception {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command = new ArrayList<>(List.of("unshare", "--mount", "bash", "-c", SCRIPT, "probe"));
    command.addAll(List.of(java, StorageProbe.OnVolume.class.getName(), setup));
    for (var type : List.of(DirectoryStorage.class, StorageProbe.class, Logger.class)) {
      var source = type.getProtectionDomain().getCodeSource().getLocation();
      command.add(Path.of(source.toURI()).toString());
    }
    var process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.lines().toList();
  }

  @Test
  void volumeOfRootNamesTheUserAndTheOwner() throws Exception {
    assertThat(probe("").getFirst())
        .isEqualTo(
            "cannot write volume/ns/zk/new on the PVC in storage.claimName: permission denied for"
                + " user 1000, because volume belongs to 0:0 and has the mode 755; make user 1000"
                + " its owner with chown -R on the storage server, or use a volume whose driver"
                + " applies fsGroup");
  }

  @Test
  void printedRemedyWorks() throws Exception {
    assertThat(probe(WITH_BACKUP + "chmod -R go= volume; chown -R 1000 volume"))
        .hasSize(5)
        .containsOnly("works");
  }

  /** Otherwise a restore would report that there is no backup. */
  @Test
  void closedDirectoryDoesNotCountAsEmpty() throws Exception {
    assertThat(probe(WITH_BACKUP + "chmod 700 volume/ns"))
        .hasSize(5)
        .allSatisfy(error ->
            assertThat(error).contains("user 1000", "volume/ns belongs to 0:0", "mode 700"));
  }

  @Test
  void unreadableFileIsNamed() throws Exception {
    assertThat(probe(WITH_BACKUP + "chmod 600 volume/ns/zk/old").subList(1, 3))
        .allSatisfy(error ->
            assertThat(error)
                .contains("cannot read", "zk/old belongs to 0:0", "mode 600", "chown"));
  }

  @Test
  void readOnlyVolumeCanBeReadButNotChanged() throws Exception {
    var results = probe(WITH_BACKUP + "chown -R 1000 volume; mount -o remount,ro volume");

    assertThat(results.subList(1, 4)).containsOnly("works");
    assertThat(List.of(results.getFirst(), results.getLast()))
        .allSatisfy(error ->
            assertThat(error).contains("storage.claimName", "is read-only", "remove readOnly"));
  }

  @Test
  void emptyReadOnlyVolumeIsExplained() throws Exception {
    assertThat(probe("mount -o remount,ro volume").getFirst()).contains("is read-only");
  }

  @Test
  void fullVolumeIsExplained() throws Exception {
    assertThat(probe("head -c 48k /dev/zero >volume/other; chown 1000 volume").getFirst())
        .contains("cannot write volume/ns/zk/new", "No space left", "expand the PVC");
  }

  @Test
  void fileInPlaceOfADirectoryIsNamed() throws Exception {
    var results = probe("touch volume/ns");

    assertThat(List.of(results.getFirst(), results.get(3)))
        .allSatisfy(error -> assertThat(error).contains("volume/ns is a file", "storage.path"));
  }
}
