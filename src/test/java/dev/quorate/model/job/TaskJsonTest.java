package dev.quorate.model.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.task.RestoreCheckResult;
import dev.quorate.backup.task.SubtreeResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the text in which a pod receives its task. */
class TaskJsonTest {
  private static StorageLocation.OnPvc location(String path) {
    return StorageLocation.onPvc(path, "/backups");
  }

  /** A JVM decodes its environment, and encodes its output, according to the locale. */
  @Test
  void textIsAsciiWhateverTheTaskContains() {
    var task = location("größe/日本語/😀");
    var text = TaskJson.write(task);

    assertThat(text).isASCII();
    assertThat(TaskJson.read(text, StorageLocation.OnPvc.class)).isEqualTo(task);
  }

  /** A termination message holds only 4096 bytes, and is always read as UTF-8. */
  @Test
  void resultsAreNotEnlargedByEscapes() {
    assertThat(TaskJson.write(SubtreeResult.of(false, "/größe"))).contains("/größe");
    assertThat(TaskJson.write(new RestoreCheckResult(null, "/größe"))).contains("/größe");
  }

  /** Revisions depend on this text, and a pod may get it from an earlier operator release. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'path':'zk','folder':'/backups','pathStyle':false}",
        "{'path':'zk','bucket':'b','region':'r','pathStyle':false}",
        "{'path':'zk','bucket':'b','region':'r','endpoint':'http://e','pathStyle':true,'secret':'/s','kmsKeyId':'k'}"
      })
  void releasedLocationsAreReadAndWrittenUnchanged(String location) {
    var place = "{\"place\":" + location.replace('\'', '"') + ",";

    assertThat(TaskJson.write(TaskJson.read(place + "\"backup\":\"b\"}", RestoreParameters.class)))
        .startsWith(place);
  }

  /** The revision of a log archive pod depends on this text. */
  @Test
  void textOfAnAsciiTaskIsStable() {
    assertThat(TaskJson.write(location("a/<b>~\u007f\t\"$")))
        .isEqualTo(
            "{\"path\":\"a/<b>~\u007f\\t\\\"\\u0024\",\"folder\":\"/backups\",\"pathStyle\":false}");
  }
}
