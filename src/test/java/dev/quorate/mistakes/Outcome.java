package dev.quorate.mistakes;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a mistake leads to. The header of the table describes each form.
 *
 * @param texts what the status must contain, or why the case does not apply
 * @param outage whether the wrong value itself asks the members not to serve the test's client
 * @param step what remains to be done after the correction
 */
record Outcome(Type type, List<String> texts, boolean outage, Optional<Step> step) {

  enum Type {
    WORKS,
    REJECTED,
    REPORTED,
    NOT_APPLICABLE
  }

  static final Outcome WORKS = parse("works");

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Outcome parse(String word) {
    var type =
        switch (word) {
          case "works" -> Type.WORKS;
          case "rejected" -> Type.REJECTED;
          default -> throw new IllegalArgumentException(word + " is neither works nor rejected");
        };
    return new Outcome(type, List.of(), false, Optional.empty());
  }

  @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
  static Outcome of(
      @JsonProperty("reports") List<String> reports,
      @JsonProperty("outage") boolean outage,
      @JsonProperty("step") Step step,
      @JsonProperty("notApplicable") String reason) {
    return reason == null
        ? new Outcome(
            Type.REPORTED, Objects.requireNonNull(reports), outage, Optional.ofNullable(step))
        : new Outcome(Type.NOT_APPLICABLE, List.of(reason), false, Optional.empty());
  }
}
