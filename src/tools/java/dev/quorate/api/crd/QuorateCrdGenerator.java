package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.validation.context.ValidationTables;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Generates Quorate's CRDs from the API classes and the validation tables, each as a JSON tree with
 * one version. The output is deterministic. {@link ServedVersions} then adds the other served
 * version to produce the shipped CRD.
 */
public final class QuorateCrdGenerator {
  private QuorateCrdGenerator() {}

  /** Generates the CRD of {@link ZookeeperCluster}. */
  public static ObjectNode zookeeperClusters(ValidationTables validationTables) {
    ObjectNode crd = generateFromClass(ZookeeperCluster.class);
    ObjectNode version = (ObjectNode) crd.at("/spec/versions/0");
    ObjectNode schema = (ObjectNode) version.at("/schema/openAPIV3Schema");
    ObjectNode spec = (ObjectNode) schema.at("/properties/spec");
    ObjectNode status = (ObjectNode) schema.at("/properties/status");

    ((ObjectNode) spec.path("properties")).remove(SpecFields.INTERNAL_FIELD);
    GeneratedSchemaFixes.apply(schema);
    FieldDescriptions.apply(schema);
    StringLengthLimits.apply(spec);
    UnquotedNumberSchema.apply(spec);
    makeSchemaless(spec.at("/properties/pod/properties/affinity/properties/podAffinity"));
    makeSchemaless(spec.at("/properties/observers/properties/pod/properties/affinity"));
    makeSchemaless(spec.at("/properties/pod/properties/template"));
    makeSchemaless(spec.at("/properties/observers/properties/pod/properties/template"));
    makeSchemaless(spec.at("/properties/config"));
    for (String pod : List.of("/properties/pod", "/properties/observers/properties/pod")) {
      makeSchemaless(spec.at(pod + "/properties/resources/properties/limits"));
      makeSchemaless(spec.at(pod + "/properties/resources/properties/requests"));
    }
    removeCelRules(spec.at("/properties/observers/properties/pod"));
    StatusSchema.applyToCluster(status);
    new VersionSchema(validationTables.versions()).apply(spec);
    CrdKubectlSettings.applyToCluster(crd, version, schema);
    return crd;
  }

  /** Generates the CRD of {@link ZookeeperUser}. */
  public static ObjectNode zookeeperUsers() {
    return simpleCrd(
        ZookeeperUser.class,
        "A user with which an application authenticates to a ZooKeeper ensemble. The"
            + " operator writes the credentials to a Secret.",
        List.of(
            new PrinterColumn("Cluster", ".spec.clusterRef.name"),
            new PrinterColumn("Type", ".spec.type"),
            new PrinterColumn("Secret", ".status.secretName")),
        new PrinterColumn("Identity", ".status.identity"));
  }

  /** Generates the CRD of {@link ZookeeperZnode}. */
  public static ObjectNode zookeeperZnodes() {
    var crd =
        simpleCrd(
            ZookeeperZnode.class,
            "A znode for an application in a ZooKeeper ensemble, with its ACL and quota.",
            List.of(
                new PrinterColumn("Cluster", ".spec.clusterRef.name"),
                new PrinterColumn("Path", ".status.path"),
                new PrinterColumn("Owner", ".spec.owner")),
            new PrinterColumn("Protected", PrinterColumn.conditionPath("Protected", "status")));
    var spec = (ObjectNode) crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
    UnquotedNumberSchema.allowIntOrString(spec, "/properties/quota/properties/bytes");
    return crd;
  }

  /** Generates the CRD of {@link ZookeeperBackup}. */
  public static ObjectNode zookeeperBackups() {
    return simpleCrd(
        ZookeeperBackup.class,
        "One backup of all data of a ZooKeeper ensemble, verified by reading it back"
            + " with ZooKeeper's own code.",
        List.of(
            new PrinterColumn("Cluster", ".spec.clusterRef.name"),
            new PrinterColumn("Taken", ".status.taken"),
            new PrinterColumn("Size", ".status.size")),
        new PrinterColumn("Znodes", ".status.znodes"));
  }

  /** Generates the CRD of {@link ZookeeperBackupSchedule}. */
  public static ObjectNode zookeeperBackupSchedules() {
    var crd =
        simpleCrd(
            ZookeeperBackupSchedule.class,
            "A schedule for recurring backups of a ZooKeeper ensemble, with their retention.",
            List.of(
                new PrinterColumn("Cluster", ".spec.clusterRef.name"),
                new PrinterColumn("Schedule", ".spec.schedule"),
                new PrinterColumn("Last", ".status.lastTaken")),
            new PrinterColumn("Next", ".status.next"));
    var schema = crd.at("/spec/versions/0/schema/openAPIV3Schema");
    CronSchema.apply((ObjectNode) schema.at("/properties/spec/properties/schedule"));
    return crd;
  }

  /** Generates the CRD of {@link ZookeeperRestore}. */
  public static ObjectNode zookeeperRestores() {
    return simpleCrd(
        ZookeeperRestore.class,
        "A restore of one subtree of a running ZooKeeper ensemble to an earlier time.",
        List.of(
            new PrinterColumn("Cluster", ".spec.clusterRef.name"),
            new PrinterColumn("Path", ".spec.path"),
            new PrinterColumn("Until", ".spec.until")),
        new PrinterColumn("Mode", ".spec.mode"));
  }

  private static ObjectNode simpleCrd(
      Class<? extends HasMetadata> type,
      String description,
      List<PrinterColumn> columns,
      PrinterColumn wideColumn) {
    ObjectNode crd = generateFromClass(type);
    ObjectNode version = (ObjectNode) crd.at("/spec/versions/0");
    ObjectNode schema = (ObjectNode) version.at("/schema/openAPIV3Schema");
    ((ObjectNode) schema.at("/properties/spec/properties")).remove(SpecFields.INTERNAL_FIELD);
    GeneratedSchemaFixes.apply(schema);
    schema.put("description", description);
    ((ObjectNode) schema.at("/properties/spec")).put("description", "The desired state.");
    ((ObjectNode) schema.at("/properties/status"))
        .put("description", "The observed state. Only the operator writes it.");
    StatusSchema.applyToAnyKind((ObjectNode) schema.at("/properties/status"));
    CrdKubectlSettings.applyToSimpleKind(crd, version, columns, wideColumn);
    schema.putArray("required").add("spec");
    return crd;
  }

  /**
   * Replaces a schema with an object that accepts any content, which the operator validates.
   * Terraform drops the undeclared fields of an object that declares some, and rejects a map whose
   * values have different types, such as {@code config}. The pod template and the affinity rules
   * are too large to declare.
   */
  private static void makeSchemaless(JsonNode field) {
    var schema = (ObjectNode) field;
    schema.remove(List.of("properties", "additionalProperties"));
    schema.put("type", "object");
    schema.put("x-kubernetes-preserve-unknown-fields", true);
  }

  /**
   * Leaves the CEL rules of a schema and its fields to the operator, to keep the CRD small. Types
   * and limits stay, so the API server still prunes nulls and rejects values of the wrong type.
   */
  private static void removeCelRules(JsonNode schema) {
    schema
        .findParents("x-kubernetes-validations")
        .forEach(parent -> {
          ((ObjectNode) parent).remove("x-kubernetes-validations");
          removeCelRules(parent);
        });
  }

  private static ObjectNode generateFromClass(Class<? extends HasMetadata> type) {
    var output = new InMemoryOutput();
    new CRDGenerator()
        .customResourceClasses(type)
        .forCRDVersions("v1")
        .withOutput(output)
        .generate();
    try {
      return (ObjectNode) new YAMLMapper().readTree(output.bytes.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class InMemoryOutput
      implements CRDGenerator.CRDOutput<ByteArrayOutputStream> {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public ByteArrayOutputStream outputFor(String crdName) {
      return bytes;
    }

    @Override
    public void close() {}
  }
}
