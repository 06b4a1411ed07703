package dev.quorate.ensemble.planner.cure;

import static dev.quorate.ensemble.planner.cure.Incident.ofAll;
import static dev.quorate.ensemble.planner.cure.Incident.ofAnyVoters;
import static dev.quorate.ensemble.planner.cure.Incident.ofFollower;
import static dev.quorate.ensemble.planner.cure.Incident.ofOnlyVoter;
import static dev.quorate.ensemble.planner.cure.Problem.CANNOT_SYNC;
import static dev.quorate.ensemble.planner.cure.Problem.CORRUPT;
import static dev.quorate.ensemble.planner.cure.Problem.CRASHING;
import static dev.quorate.ensemble.planner.cure.Problem.DISK_FULL;
import static dev.quorate.ensemble.planner.cure.Problem.ELECTING;
import static dev.quorate.ensemble.planner.cure.Problem.FULL;
import static dev.quorate.ensemble.planner.cure.Problem.NAME_UNRESOLVED;
import static dev.quorate.ensemble.planner.cure.Problem.NO_IMAGE;
import static dev.quorate.ensemble.planner.cure.Problem.OUT_OF_MEMORY;
import static dev.quorate.ensemble.planner.cure.Problem.OVERLOADED;
import static dev.quorate.ensemble.planner.cure.Problem.POD_REFUSED;
import static dev.quorate.ensemble.planner.cure.Problem.SERVING;
import static dev.quorate.ensemble.planner.cure.Problem.SIDECAR_NOT_READY;
import static dev.quorate.ensemble.planner.cure.Problem.SLOW_DATA;
import static dev.quorate.ensemble.planner.cure.Problem.UNRESPONSIVE;
import static dev.quorate.ensemble.planner.cure.Problem.UNSCHEDULABLE;
import static dev.quorate.ensemble.planner.cure.Procedure.DELETE_THE_POD;
import static dev.quorate.ensemble.planner.cure.Procedure.STOP_AND_START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.Reason;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.function.Consumer;

/**
 * Every change of the spec that a runbook or a troubleshooting page prescribes, with the incidents
 * in which users make it. Unless a row names another outcome, the operator must bring the change to
 * all members without help. Rows are in the order of the pages.
 */
final class CureTable {
  private static final String MORE_MEMORY =
      "{pod: {resources: {requests: {memory: 4Gi}, limits: {memory: 4Gi}}}, jvm: {heap: 2Gi}}";
  private static final String CPU_LIMIT = "{pod: {resources: {limits: {cpu: 200m}}}}";
  private static final String NO_CPU_LIMIT = "{pod: {resources: {limits: {cpu: null}}}}";
  private static final String MORE_CPU = "{pod: {resources: {requests: {cpu: 2}}}}";
  private static final String LARGER_RECORDS = "{config: {jute.maxbuffer: 4194304}}";
  private static final String LONGER_SYNC = "{config: {initLimit: 60, syncLimit: 10}}";
  private static final String LARGER_VOLUME = "{storage: {data: {size: 20Gi}}}";
  private static final String JVM_OPTION = "{jvm: {options: ['-XX:+UseSerialGC']}}";
  private static final String NO_JVM_OPTION = "{jvm: {options: null}}";
  private static final String SIDECAR =
      "{pod: {template: {spec: {containers: [{name: proxy, image: proxy}]}}}}";
  private static final String NO_TEMPLATE = "{pod: {template: null}}";
  private static final String OBSERVERS = "{observers: {replicas: 2}}";
  private static final String THROTTLE = "{config: {request_throttle_max_requests: %d}}";

  static final List<Cure> ROWS =
      List.of(
          notApplicable("AuthFailures", "spec.tls.clients", "the runbook warns against the change"),
          cure("ConfigDrift", "{config: {snapCount: 5000}}", ofAll(SERVING)),
          cure("ConnectionLimit", "{config: {maxCnxns: 5000}}", ofAnyVoters(FULL))
              .from("{config: {maxCnxns: 1000}}"),
          cure("ConnectionLimit", "{config: {maxClientCnxns: 200}}", ofAll(SERVING), ofAll(FULL))
              .from("{config: {maxClientCnxns: 60}}"),
          tested(
              "ConnectionLimit",
              "spec.config.maxCnxns",
              "scenario.restart.ConnectionLimitIT#higherLimitReachesAFullLeader"),
          cure("ConnectionLimit", "{config: {snapCount: 5000}}", ofAll(FULL))
              .from("{config: {maxCnxns: 1000}}")
              .then(STOP_AND_START),
          cure("ContainerRestarted", NO_JVM_OPTION, ofAnyVoters(CRASHING)).from(JVM_OPTION),
          cure("CorruptData", "{paused: false}", ofFollower(CORRUPT))
              .from("{paused: true}")
              .then(reaches(Reason.REPAIRING_MEMBER)),
          cure("DiskFilling", "{storage: {data: {size: 20Gi, maxSize: 100Gi}}}", ofAll(SERVING))
              .then(startsWith("grow data-zk-")),
          cure("DiskFilling", "{config: {autopurge.snapRetainCount: 3}}", ofAll(SERVING))
              .from("{config: {autopurge.snapRetainCount: 100}}"),
          cure("DiskFull", LARGER_VOLUME, ofAnyVoters(DISK_FULL)).then(startsWith("grow data-zk-")),
          cure(
                  "DiskFull",
                  "{storage: {data: {size: 200Gi, maxSize: 400Gi}}}",
                  ofAnyVoters(DISK_FULL))
              .from("{storage: {data: {maxSize: 100Gi}}}")
              .then(startsWith("grow data-zk-")),
          cure("FewVoters", "{replicas: 3}", ofOnlyVoter(SERVING)).then(startsWith("make 3 pods")),
          cure(
              "FewVoters",
              "{pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname}]}}}}",
              ofAll(SERVING)),
          cure("FileDescriptors", "{config: {maxClientCnxns: 60}}", ofAll(SERVING)),
          cure("HeapFilling", MORE_MEMORY, ofAll(SERVING)),
          cure("HeapPressure", MORE_MEMORY, ofAll(OVERLOADED), ofFollower(ELECTING)),
          cure("HeapPressure", MORE_MEMORY, ofFollower(UNRESPONSIVE)).then(DELETE_THE_POD),
          cure("HeapPressure", MORE_MEMORY, ofAll(UNRESPONSIVE), ofOnlyVoter(UNRESPONSIVE))
              .then(STOP_AND_START),
          cure("KilledForMemory", MORE_MEMORY, ofAnyVoters(OUT_OF_MEMORY)),
          cure("KilledForMemory", MORE_MEMORY, ofAll(OUT_OF_MEMORY), ofOnlyVoter(OUT_OF_MEMORY))
              .from("{rollout: {paused: true}}"),
          tested(
              "KilledForMemory",
              "spec.pod.resources",
              "scenario.failure.OutOfMemoryIT#moreMemoryBringsBackEveryAcknowledgedWrite"),
          cure("LeaderFlapping", "{config: {syncLimit: 10}}", ofAll(SERVING), ofAll(ELECTING)),
          cure(
              "LongPauses",
              "{jvm: {options: ['-Xlog:gc*:file=/logs/gc.log::filecount=5,filesize=10m']}}",
              ofAll(OVERLOADED)),
          cure("LongPauses", MORE_CPU, ofAll(OVERLOADED)),
          cure("LongPauses", MORE_CPU, ofFollower(UNRESPONSIVE)).then(DELETE_THE_POD),
          cure("MemberMissing", NO_TEMPLATE, ofAnyVoters(SIDECAR_NOT_READY)).from(SIDECAR),
          cure("MemoryLimit", MORE_MEMORY, ofAll(SERVING)),
          cure("NameUnresolved", NO_TEMPLATE, ofAnyVoters(NAME_UNRESOLVED))
              .from("{pod: {template: {spec: {dnsPolicy: Default}}}}"),
          cure(
                  "NoQuorum",
                  "{paused: false, jvm: {options: null}}",
                  ofAll(CRASHING),
                  ofAll(ELECTING))
              .from("{paused: true, jvm: {options: ['-XX:+UseSerialGC']}}"),
          cure("NoQuorum", "{config: {maxCnxns: null, maxClientCnxns: null}}", ofAll(FULL))
              .from("{config: {maxCnxns: 1000, maxClientCnxns: 2}}"),
          tested(
              "NoQuorum",
              "spec.config.maxClientCnxns",
              "scenario.storage.FullVoterIT#higherMaxClientCnxnsIsRolledOutWhileClientsShareTheAddressOfTheOperator"),
          cure("OversizeData", LARGER_RECORDS, ofAll(SERVING)),
          cure(
                  "PeerUnreachable",
                  "{networkPolicy: {members: [{ipBlock: {cidr: 10.0.0.0/16}}]}}",
                  ofFollower(ELECTING),
                  ofAll(ELECTING))
              .from("{networkPolicy: {}}")
              .then(ensemble ->
                  assertThat(ensemble.applied(NetworkPolicy.class))
                      .anyMatch(policy -> policy.toString().contains("10.0.0.0/16"))),
          notApplicable(
              "ProbeSlow",
              "spec.diagnosis.thresholds.ProbeSlow",
              "only the operator reads it, so nothing is rolled out"),
          cure("ProcessorLimit", NO_CPU_LIMIT, ofAll(OVERLOADED)).from(CPU_LIMIT),
          cure("ProcessorLimit", NO_CPU_LIMIT, ofAll(UNRESPONSIVE))
              .from(CPU_LIMIT)
              .then(STOP_AND_START),
          cure("QuorateStranded", "{paused: true}", ofFollower(CRASHING))
              .then(reaches(Reason.PAUSED)),
          tested(
              "QuotaNearlyUsed",
              "spec.quota",
              "scenario.access.UsersIT#quotaIsEnforcedAndClientsCannotChangeIt"),
          notApplicable(
              "QuotaNearlyUsed", "spec.config", "the field only tells whether writes fail"),
          cure("ReadOnlyMember", "{config: {readonlymode.enabled: null}}", ofAll(SERVING))
              .from("{config: {readonlymode.enabled: true}}"),
          cure(
              "RecordTooLarge",
              LARGER_RECORDS,
              ofFollower(ELECTING),
              ofAll(ELECTING),
              ofAll(CRASHING),
              ofOnlyVoter(CRASHING)),
          tested(
              "RecordTooLarge",
              "spec.config.jute.maxbuffer",
              "scenario.diagnosis.LargeRecordsIT#outageAtZooKeeperDefaultLimitIsDiagnosedAndAdviceFixesIt"),
          cure("RequestQueue", OBSERVERS, ofAll(OVERLOADED)).then(startsWith("make 2 pods")),
          cure("RevocationPending", "{paused: false}", ofAll(SERVING))
              .from("{paused: true}")
              .then(reaches(Reason.ENSEMBLE_READY)),
          cure("RulesNotEvaluated", NO_JVM_OPTION, ofAll(SERVING)).from(JVM_OPTION),
          cure("SessionsExpiring", "{config: {minSessionTimeout: 10000}}", ofAll(OVERLOADED)),
          cure("SlowElection", "{config: {cnxTimeout: null}}", ofAll(SERVING), ofAll(ELECTING))
              .from("{config: {cnxTimeout: 60000}}"),
          cure("SlowLogDisk", "{storage: {data: {storageClassName: fast}}}", ofAll(OVERLOADED))
              .then(startsWith("replace zk")),
          notApplicable(
              "SlowLogDisk",
              "spec.storage.log",
              "the field is immutable, and the runbook links to a migration"),
          cure("SlowReads", OBSERVERS, ofAll(OVERLOADED)).then(startsWith("make 2 pods")),
          cure("SlowSnapshots", "{config: {snapshot.compression.method: snappy}}", ofAll(SERVING)),
          cure("SlowSnapshots", "{config: {snapshot.compression.method: snappy}}", ofAll(SLOW_DATA))
              .then(CureTable::needsHigherInitLimit),
          cure("SlowSync", "{config: {initLimit: 60}}", ofAll(SLOW_DATA)),
          cure("SlowSync", "{config: {initLimit: 60}}", ofFollower(CANNOT_SYNC))
              .then(STOP_AND_START),
          cure("SyncLoops", LONGER_SYNC, ofAll(SERVING)),
          cure("SyncLoops", LONGER_SYNC, ofFollower(CANNOT_SYNC)).then(STOP_AND_START),
          cure("ThrottlingActive", THROTTLE.formatted(5000), ofAll(OVERLOADED))
              .from(THROTTLE.formatted(100)),
          cure("ThrottlingActive", THROTTLE.formatted(5000), ofAll(OVERLOADED))
              .from(THROTTLE.formatted(100))
              .then(CureTable::stopsWithoutAWriteCheck),
          notApplicable(
              "TooManyWatches",
              "spec.config.watchManagerName",
              "the runbook only names a limitation"),
          cure("VersionRisk", "{version: 3.9.7}", ofAnyVoters(CRASHING)).from("{version: 3.10.0}"),
          cure("VersionRisk", "{version: 3.9.7}", ofAll(SERVING)).from("{version: 3.9.5}"),
          cure("ZookeeperCertificateExpiring", "{paused: false}", ofAll(SERVING))
              .from("{paused: true}")
              .then(reaches(Reason.ENSEMBLE_READY)),
          tested(
              "backups",
              "spec.keep",
              "backup.job.BackupPrunerTest#fullStorageIsPrunedButKeepsTheLatestBackup"),
          notApplicable(
              "backups",
              "spec.pod",
              "a backup pod that waits does not delay a change of the members"),
          notApplicable(
              "backups",
              "spec.restoreFrom",
              "the corrections of a new ensemble have their own tests"),
          cure("clients", "{config: {maxSessionTimeout: 120000}}", ofAll(OVERLOADED)),
          cure("clients", "{config: {4lw.commands.whitelist: stat}}", ofAll(SERVING)),
          notApplicable(
              "clients",
              "spec.tls.trustedCAs",
              "the members and the operator do not use a client's certificate"),
          cure("member-startup", NO_TEMPLATE, ofAnyVoters(CRASHING)).from(SIDECAR),
          cure("member-startup", NO_JVM_OPTION, ofAnyVoters(CRASHING)).from(JVM_OPTION),
          cure("member-startup", "{config: {snapCount: null}}", ofAnyVoters(CRASHING))
              .from("{config: {snapCount: 5000}}"),
          cure("member-startup", "{paused: true}", ofFollower(CORRUPT))
              .then(reaches(Reason.PAUSED)),
          cure(
              "member-startup",
              "{pod: {securityContext: {runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}}}",
              ofAnyVoters(CRASHING)),
          cure(
              "member-startup",
              "{pod: {template: {spec: {initContainers: [{name: fix-ownership, image: busybox}]}}}}",
              ofAnyVoters(CRASHING)),
          cure("member-startup", "{version: 3.9.7}", ofAnyVoters(NO_IMAGE))
              .from("{version: 3.9.99}"),
          cure("member-startup", "{image: 'mirror/zookeeper:3.9.7'}", ofAnyVoters(NO_IMAGE)),
          cure(
              "member-startup",
              "{pod: {imagePullSecrets: [{name: registry}]}}",
              ofAnyVoters(NO_IMAGE)),
          cure("member-startup", "{pod: {resources: null}, jvm: null}", ofAnyVoters(UNSCHEDULABLE))
              .from(MORE_MEMORY),
          notApplicable(
              "member-startup",
              "spec.storage.retention.whenDeleted",
              "the page only asks to check it before a deletion"),
          notApplicable(
              "stuck-changes",
              "spec.match.labelSelector.matchExpressions",
              "the field belongs to Gatekeeper"),
          cure("stuck-changes", NO_JVM_OPTION, ofFollower(CRASHING)).from(JVM_OPTION),
          cure("stuck-changes", "{config: {snapCount: 5000}}", ofFollower(UNRESPONSIVE))
              .then(DELETE_THE_POD),
          cure("stuck-changes", "{pod: {resources: null}, jvm: null}", ofFollower(POD_REFUSED))
              .from(MORE_MEMORY)
              .then(CureTable::reachesTheMissingPod),
          tested(
              "stuck-changes",
              "spec.stopped",
              "scenario.restart.ConnectionLimitIT#stopAndStartAppliesAChangeThatFullMembersBlock"),
          notApplicable(
              "stuck-changes",
              "spec.rollout.progressDeadlineSeconds",
              "the page only explains a timeout"),
          notApplicable(
              "stuck-changes", "spec.paused", "the page only says that it still applies"));

  private CureTable() {}

  private static Cure.Planned cure(String page, String patch, Incident... incidents) {
    return cure(page, patch, List.of(incidents));
  }

  private static Cure.Planned cure(String page, String patch, List<Incident> incidents) {
    return new Cure.Planned(page, incidents, "{}", patch, CureTable::isRolledOut);
  }

  private static Cure tested(String page, String field, String test) {
    return new Cure.TestedElsewhere(page, List.of(field), test);
  }

  private static Cure notApplicable(String page, String field, String reason) {
    return new Cure.NotApplicable(page, List.of(field), reason);
  }

  private static void isRolledOut(TroubledEnsemble ensemble) {
    ensemble.rollOut();
    ensemble.assertAllMembersHaveTheChange();
  }

  /** The planner does not see the write check, which a throttled voter can fail. */
  private static void stopsWithoutAWriteCheck(TroubledEnsemble ensemble) {
    ensemble.stopAndStart();
    ensemble.assertAllMembersHaveTheChange();
  }

  private static void reachesTheMissingPod(TroubledEnsemble ensemble) {
    ensemble.recreateAffectedPods();
    isRolledOut(ensemble);
  }

  /** The status names this second step. */
  private static void needsHigherInitLimit(TroubledEnsemble ensemble) {
    assertThat(ensemble.plan().blockers().getFirst().message())
        .endsWith("set spec.config.initLimit to 40");
    ensemble.edit("{config: {initLimit: 40}}");
    isRolledOut(ensemble);
  }

  private static Consumer<TroubledEnsemble> startsWith(String step) {
    return ensemble -> assertThat(ensemble.nextSteps()).first().asString().startsWith(step);
  }

  private static Consumer<TroubledEnsemble> reaches(Reason stage) {
    return ensemble -> assertThat(ensemble.plan().stage().reason()).isEqualTo(stage);
  }
}
