package dev.quorate.api.crd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackupScheduleSpec;
import dev.quorate.api.ZookeeperBackupSpec;
import dev.quorate.api.ZookeeperRestoreSpec;
import dev.quorate.api.ZookeeperUserSpec;
import dev.quorate.api.ZookeeperZnodeSpec;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.GeneratedBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the API reference pages match the generated CRDs. */
class ReferencePageTest {
  private static final Path CLUSTER_PAGE = Path.of("docs/reference/api.md");
  private static final Path APPLICATIONS_PAGE = Path.of("docs/reference/api-applications.md");
  private static final Path BACKUPS_PAGE = Path.of("docs/reference/api-backups.md");
  private static final Path CONFIG_PAGE = Path.of("docs/reference/zoo-cfg.md");
  private static final Path ANNOTATIONS_PAGE = Path.of("docs/reference/annotations.md");

  /** The page lists the fields of these objects only for ZookeeperBackup. */
  private static final String[] AS_IN_A_BACKUP = {"clusterRef.", "storage."};

  private final ReferenceTables tables =
      new ReferenceTables(
          QuorateCrdGenerator.zookeeperClusters(ValidationTables.fromClasspath()),
          ValidationTables.fromClasspath().configKeys());

  @Test
  void referenceListsEveryClusterSpecField() throws IOException {
    new GeneratedBlock(CLUSTER_PAGE, "spec").assertUpToDate(tables.specTables(), getClass());
  }

  @Test
  void referenceListsEveryClusterStatusField() throws IOException {
    new GeneratedBlock(CLUSTER_PAGE, "status").assertUpToDate(tables.statusTable(), getClass());
  }

  @Test
  void referenceListsEveryUserAndZnodeField() throws IOException {
    new GeneratedBlock(APPLICATIONS_PAGE, "users")
        .assertUpToDate(
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperUsers(), ZookeeperUserSpec.class),
            getClass());
    new GeneratedBlock(APPLICATIONS_PAGE, "znodes")
        .assertUpToDate(
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperZnodes(), ZookeeperZnodeSpec.class),
            getClass());
  }

  @Test
  void referenceListsEveryBackupAndScheduleField() throws IOException {
    new GeneratedBlock(BACKUPS_PAGE, "backups")
        .assertUpToDate(
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperBackups(), ZookeeperBackupSpec.class),
            getClass());
    new GeneratedBlock(BACKUPS_PAGE, "backup schedules")
        .assertUpToDate(
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperBackupSchedules(),
                ZookeeperBackupScheduleSpec.class,
                AS_IN_A_BACKUP),
            getClass());
  }

  @Test
  void referenceListsEveryRestoreField() throws IOException {
    new GeneratedBlock(BACKUPS_PAGE, "restores")
        .assertUpToDate(
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperRestores(),
                ZookeeperRestoreSpec.class,
                AS_IN_A_BACKUP),
            getClass());
  }

  @Test
  void referenceListsEveryConfigKey() throws IOException {
    new GeneratedBlock(CONFIG_PAGE, "config keys")
        .assertUpToDate(tables.configKeysTable(), getClass());
    new GeneratedBlock(CONFIG_PAGE, "config compatibility")
        .assertUpToDate(tables.compatibilityTable(), getClass());
    new GeneratedBlock(CONFIG_PAGE, "rejected config keys")
        .assertUpToDate(tables.forbiddenKeysTable(), getClass());
  }

  /** The reference has a column for the default, which is taken from the description. */
  @Test
  void everyOptionalFieldDocumentsItsDefault() {
    var spec =
        QuorateCrdGenerator.zookeeperClusters(ValidationTables.fromClasspath())
            .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");

    assertThat(SpecFields.leafFields())
        .filteredOn(field -> !field.isRequired())
        .filteredOn(field ->
            ParsedDescription.parse(
                    FieldDescriptions.schemaAt(spec, field.path()).path("description").asText())
                .defaultValue()
                .isEmpty())
        .extracting(SpecField::path)
        .isEmpty();
  }

  /** A description that only states the default leaves an empty cell in the reference. */
  @Test
  void everyFieldOfEveryKindHasADescription() {
    var text =
        String.join(
            "\n",
            tables.specTables(),
            tables.statusTable(),
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperUsers(), ZookeeperUserSpec.class),
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperZnodes(), ZookeeperZnodeSpec.class),
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperBackups(), ZookeeperBackupSpec.class),
            ReferenceTables.simpleKindTables(
                QuorateCrdGenerator.zookeeperBackupSchedules(), ZookeeperBackupScheduleSpec.class));

    // Only a description ends with a period.
    assertThat(text.lines().filter(line -> line.startsWith("| `")))
        .hasSizeGreaterThan(200)
        .allSatisfy(row -> assertThat(row).contains(". |"));
  }

  /** Annotations on objects that the operator creates are internal and are not listed. */
  @Test
  void referenceListsEveryUserFacingAnnotation() throws IOException {
    assertThat(Files.readString(ANNOTATIONS_PAGE))
        .contains(
            Stream.of(
                    Labels.RESTART_AT,
                    Labels.PLAN,
                    Labels.APPROVE,
                    Labels.RESTART,
                    Labels.REPLACE,
                    Labels.REFUSE_PLAINTEXT,
                    Labels.FORCE_SASL_CHANGE,
                    Labels.SKIP_ADMISSION_CHECK,
                    Labels.CONFIRM_LAYOUT,
                    Labels.RENEW_AUTHORITIES,
                    Labels.ROTATE_AT,
                    Labels.READMIT_AT,
                    Labels.RESTORE,
                    Labels.RECOVER_FROM,
                    Labels.GROUP + "/allow-deletion")
                .map(" %s="::formatted)
                .toList());
  }
}
