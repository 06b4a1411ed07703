package dev.quorate.model.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MergePatchTest {
  @Test
  void fieldsShareTheirParentsAndKeepNull() {
    var patch = MergePatch.of("spec.paused", true).with("spec.adopt.members", null);

    assertThat(patch.toJson())
        .isEqualTo("{\"spec\":{\"paused\":true,\"adopt\":{\"members\":null}}}");
    assertThat(MergePatch.EMPTY.toJson()).isEqualTo("{}");
  }

  @Test
  void annotationsStayText() {
    var patch = MergePatch.EMPTY.withAnnotation("quorate.dev/note", "a\",\"b\\\n");

    assertThat(patch.toJson())
        .isEqualTo(
            "{\"metadata\":{\"annotations\":{\"quorate.dev/note\":\"a\\\",\\\"b\\\\\\n\"}}}");
  }
}
