package dev.quorate.model.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;

/**
 * Converts the task of a backup or restore pod to and from JSON, so that it can be passed in an
 * environment variable.
 */
public final class TaskJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModule(new JavaTimeModule())
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .defaultPropertyInclusion(JsonInclude.Value.ALL_NON_NULL)
          .build();

  private TaskJson() {}

  /**
   * Serializes a task. Dollar signs are escaped, because Kubernetes would treat them as the start
   * of a variable reference. So are non-ASCII characters, which a JVM decodes according to its
   * locale, except in a result: a termination message is always UTF-8, and holds only 4096 bytes.
   */
  public static String write(Record task) {
    boolean isResult = task instanceof JobResult;
    var writer =
        isResult ? MAPPER.writer() : MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);
    try {
      return writer.writeValueAsString(task).replace("$", "\\u0024");
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  public static <T extends Record> T read(String text, Class<T> type) {
    try {
      return MAPPER.readValue(text, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "this pod cannot parse its task; check that it runs the same image as the operator: "
              + e.getOriginalMessage(),
          e);
    }
  }
}
