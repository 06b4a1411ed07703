package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the table of edits against the CRDs, without starting a server. */
class EditTableTest {

  private static final List<EditSetup> SETUPS = Table.editSetups();

  static Stream<Schema> editableKinds() {
    return Schema.all().stream().filter(schema -> !schema.isImmutable());
  }

  @Test
  void onlyBackupsAndRestoresRejectEveryEdit() {
    assertThat(Schema.all())
        .filteredOn(Schema::isImmutable)
        .extracting(Schema::kind)
        .containsExactlyInAnyOrder("ZookeeperBackup", "ZookeeperRestore");
  }

  @ParameterizedTest
  @MethodSource("editableKinds")
  void everyFieldThatRestartsNoMemberIsEditedInEveryState(Schema schema) {
    assertThat(schema.fields())
        .filteredOn(Schema.Field::changesWithoutRestart)
        .filteredOn(field ->
            !hasRow(
                schema,
                field,
                (_, edit) ->
                    edit.isTriedInStates(schema.kind())
                        || edit.outcome().type() == Outcome.Type.REJECTED))
        .as("fields without an edit in %s that restarts no member", Table.EDITS_FILE)
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("editableKinds")
  void everyOptionalFieldIsRevertedToAManifestThatLacksIt(Schema schema) {
    assertThat(schema.fields())
        .filteredOn(field -> !field.isRequired())
        .filteredOn(field ->
            !hasRow(
                schema,
                field,
                (setup, edit) -> !edit.permanent() && !Specs.has(setup.firstSpec(), field.path())))
        .as("fields without an edit in %s whose setup lacks them", Table.EDITS_FILE)
        .isEmpty();
  }

  private static boolean hasRow(
      Schema schema, Schema.Field field, BiPredicate<EditSetup, Edit> isSuitable) {
    return SETUPS.stream()
        .filter(setup -> setup.kind().equals(schema.kind()))
        .anyMatch(setup ->
            setup.edits().stream()
                .anyMatch(e -> Specs.has(e.set(), field.path()) && isSuitable.test(setup, e)));
  }

  @Test
  void descriptionOfTheFieldSaysWhatStaysAfterARevert() {
    for (var setup : SETUPS) {
      for (var edit : setup.edits().stream().filter(e -> e.stays() != null).toList()) {
        assertThat(edit.fields(setup.kind()))
            .extracting(Schema.Field::description)
            .as("descriptions of %s", edit.name(setup.kind()))
            .anyMatch(description -> description.contains(edit.stays().says()));
      }
    }
  }

  @Test
  void everyEditChangesTheSpec() {
    for (var setup : SETUPS) {
      assertThat(setup.edits())
          .noneMatch(edit -> Specs.merge(setup.firstSpec(), edit.set()).equals(setup.firstSpec()));
    }
  }
}
