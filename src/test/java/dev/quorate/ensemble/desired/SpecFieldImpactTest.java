package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.api.Cost;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.FieldCase;
import dev.quorate.testing.FieldCases;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Changes every spec field and checks that the effect on the rendered objects matches the field's
 * documented cost, such as a rolling restart.
 */
class SpecFieldImpactTest {
  private static final String PVC_TEMPLATES = "/spec/volumeClaimTemplates";
  private static final String TEMPLATE = "/spec/template";
  private static final String CONFIG = "ConfigMap zk-config";

  /** May also change, because it tells clients whether to use TLS. */
  private static final String CONNECTION = "ConfigMap zk-connection";

  /** May also change, because it tells pods whether to report plaintext sessions. */
  private static final String MEMBERSHIP = "ConfigMap zk-membership";

  static Stream<FieldCase> optionalFields() {
    return FieldCases.all().filter(field -> !field.field().isRequired());
  }

  static Stream<FieldCase> restartFields() {
    return FieldCases.of(Cost.ROLLING_RESTART).filter(field -> !isCommonMetadata(field));
  }

  static Stream<FieldCase> commonMetadataFields() {
    return FieldCases.all().filter(SpecFieldImpactTest::isCommonMetadata);
  }

  private static boolean isCommonMetadata(FieldCase field) {
    return field.field().path().startsWith("commonMetadata.");
  }

  static Stream<FieldCase> liveFields() {
    return FieldCases.of(Cost.LIVE)
        .filter(field -> !field.affectsCertificate() && !field.affectsPvcOwners());
  }

  static Stream<FieldCase> pvcOwnerFields() {
    return FieldCases.of(Cost.LIVE).filter(FieldCase::affectsPvcOwners);
  }

  static Stream<FieldCase> certificateFields() {
    return FieldCases.of(Cost.LIVE).filter(FieldCase::affectsCertificate);
  }

  static Stream<FieldCase> operatorOnlyFields() {
    return FieldCases.of(Cost.NOTHING);
  }

  static Stream<FieldCase> membershipFields() {
    return FieldCases.of(Cost.MEMBERSHIP_CHANGE);
  }

  static Stream<FieldCase> volumeFields() {
    return Stream.of(Cost.VOLUME_CHANGE, Cost.ALL_VOLUMES, Cost.NEW_VOLUMES)
        .flatMap(FieldCases::of);
  }

  @ParameterizedTest
  @MethodSource("restartFields")
  void restartFieldChangesOnlyTheRevisionOfTheAffectedPods(FieldCase field) {
    var from = RenderedCluster.of(field.withValue(field.from()));
    var to = from.withChangedSpec(field.withValue(field.to()));

    assertThat(to.revision(Role.OBSERVER)).isNotEqualTo(from.revision(Role.OBSERVER));
    if (field.field().isObserverField()) {
      assertThat(to.revision(Role.VOTER)).isEqualTo(from.revision(Role.VOTER));
    } else {
      assertThat(to.revision(Role.VOTER)).isNotEqualTo(from.revision(Role.VOTER));
    }
    assertThat(from.differencesTo(to))
        .isSubsetOf("StatefulSet zk", "StatefulSet zk-observer", CONFIG, CONNECTION, MEMBERSHIP);
    assertThat(from.statefulSetsWithout(TEMPLATE)).isEqualTo(to.statefulSetsWithout(TEMPLATE));
  }

  @ParameterizedTest
  @MethodSource("commonMetadataFields")
  void commonMetadataChangesEveryObjectAndBothRevisions(FieldCase field) {
    var from = RenderedCluster.of(field.withValue(field.from()));
    var to = from.withChangedSpec(field.withValue(field.to()));

    assertThat(from.differencesTo(to)).hasSameSizeAs(to.desired().inApplyOrder());
    assertThat(Role.values()).noneMatch(role -> to.revision(role).equals(from.revision(role)));
  }

  @ParameterizedTest
  @MethodSource("liveFields")
  void liveFieldChangesObjectsButNoPod(FieldCase field) {
    var from = RenderedCluster.of(field.withValue(field.from()));
    var to = from.withChangedSpec(field.withValue(field.to()));

    assertThat(to.desired().revisions()).isEqualTo(from.desired().revisions());
    assertThat(from.differencesTo(to)).isNotEmpty().doesNotContain(CONFIG);
    assertThat(to.statefulSets(TEMPLATE)).isEqualTo(from.statefulSets(TEMPLATE));
    assertThat(to.statefulSets(PVC_TEMPLATES)).isEqualTo(from.statefulSets(PVC_TEMPLATES));
  }

  @ParameterizedTest
  @MethodSource("pvcOwnerFields")
  void pvcOwnerFieldChangesNoOtherObject(FieldCase field) {
    var from = RenderedCluster.of(field.withValue(field.from()));

    assertThat(from.differencesTo(from.withChangedSpec(field.withValue(field.to())))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("certificateFields")
  void certificateFieldChangesNoOtherObject(FieldCase field) {
    var from = field.withValue(field.from());
    var to = field.withValue(field.to());

    assertThat(certificateInputs(FieldCase.toEnsemble(to)))
        .isNotEqualTo(certificateInputs(FieldCase.toEnsemble(from)));
    assertThat(RenderedCluster.of(from).differencesTo(RenderedCluster.of(to))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("operatorOnlyFields")
  void operatorOnlyFieldChangesTheEnsembleButNoObject(FieldCase field) {
    var from = FieldCase.validate(field.withValue(field.from()));
    var to = FieldCase.validate(field.withValue(field.to()));

    boolean isTheOnlyValue = field.from().equals(field.to());
    assertThat(to.equals(from)).isEqualTo(isTheOnlyValue);
    if (to instanceof ValidationResult.Valid) {
      var before = RenderedCluster.of(field.withValue(field.from()));
      assertThat(before.differencesTo(before.withChangedSpec(field.withValue(field.to()))))
          .isEmpty();
    }
  }

  /** Only the planner decides the replica count and the configured members. */
  @ParameterizedTest
  @MethodSource("membershipFields")
  void membershipFieldChangesNoPodUntilTheTopologyChanges(FieldCase field) {
    var from = RenderedCluster.of(field.withValue(field.from()));
    var to = from.withChangedSpec(field.withValue(field.to()));

    assertThat(from.differencesTo(to)).allMatch(name -> name.startsWith("Service zk-member-"));
    assertThat(to.desired().revisions()).isEqualTo(from.desired().revisions());
    if (field.toString().startsWith("migrateFrom.")) {
      assertThat(FieldCase.toEnsemble(field.withValue(field.to())))
          .isNotEqualTo(FieldCase.toEnsemble(field.withValue(field.from())));
    } else {
      assertThat(RenderedCluster.of(field.withValue(field.to())).differencesTo(from)).isNotEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("volumeFields")
  void volumeFieldChangesOnlyThePvcTemplates(FieldCase field) {
    var from = RenderedCluster.of(field.withValue(field.from()));
    var to = from.withChangedSpec(field.withValue(field.to()));

    assertThat(to.desired().revisions()).isEqualTo(from.desired().revisions());
    assertThat(from.differencesTo(to))
        .isNotEmpty()
        .isSubsetOf("StatefulSet zk", "StatefulSet zk-observer");
    assertThat(to.statefulSetsWithout(PVC_TEMPLATES))
        .isEqualTo(from.statefulSetsWithout(PVC_TEMPLATES));
    assertThat(to.statefulSets(PVC_TEMPLATES)).isNotEqualTo(from.statefulSets(PVC_TEMPLATES));
  }

  /**
   * The field description mentions this. Servers use smaller files on small volumes, which changes
   * zoo.cfg.
   */
  @Test
  void expandingAVolumeTo4GiAlsoChangesTheRevision() {
    var size =
        FieldCases.all().filter(f -> f.toString().equals("storage.data.size")).findFirst().get();
    var small = RenderedCluster.of(size.withValue(new TextNode("3Gi")));

    assertThat(small.withChangedSpec(size.withValue(new TextNode("3.9Gi"))).desired().revisions())
        .isEqualTo(small.desired().revisions());
    assertThat(small.withChangedSpec(size.withValue(new TextNode("4Gi"))).desired().revisions())
        .isNotEqualTo(small.desired().revisions());
  }

  /** The empty object that remains is equivalent to an absent one. */
  @ParameterizedTest
  @MethodSource("optionalFields")
  void removedFieldIsEquivalentToAFieldThatWasNeverSet(FieldCase field) {
    if (FieldCase.validate(field.withFieldNeverSet()) instanceof ValidationResult.Invalid invalid) {
      assertThat(FieldCase.validate(field.withFieldRemoved())).isEqualTo(invalid);
    } else {
      assertThat(RenderedCluster.of(field.withFieldRemoved()).toJson())
          .isEqualTo(RenderedCluster.of(field.withFieldNeverSet()).toJson());
    }
  }

  private static List<Object> certificateInputs(Ensemble ensemble) {
    return List.of(ensemble.tls(), CertificateHostNames.all(ensemble));
  }
}
