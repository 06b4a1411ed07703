package dev.quorate.scenario.membership;

import static java.util.stream.Collectors.toMap;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberModes;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An ensemble {@code zk} with the names, labels, owners, volumes and settings that the Pravega
 * operator gives it. The listen addresses differ, because all pods share one machine here. The
 * members start together and are ready before they serve, because their names would not resolve
 * otherwise.
 */
public final class PravegaEnsemble {
  static final String NAME = "zk";
  static final String KIND = "zookeeperclusters.zookeeper.pravega.io";
  private static final String NAMESPACE = "default";

  private static final String CRD =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: zookeeperclusters.zookeeper.pravega.io}
      spec:
        group: zookeeper.pravega.io
        scope: Namespaced
        names: {kind: ZookeeperCluster, listKind: ZookeeperClusterList, plural: zookeeperclusters, singular: zookeepercluster}
        versions:
          - name: v1beta1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      """;

  private static final String RESOURCE =
      """
      apiVersion: zookeeper.pravega.io/v1beta1
      kind: ZookeeperCluster
      metadata: {name: zk, namespace: default, finalizers: [cleanUpZookeeperPVC]}
      spec: {replicas: 3, persistence: {reclaimPolicy: Delete}}
      """;

  private static final String OWNER =
      "ownerReferences: [{apiVersion: zookeeper.pravega.io/v1beta1, kind: ZookeeperCluster, name: zk, uid: UID, controller: true, blockOwnerDeletion: true}]";

  private static final String SERVICES =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: zk-headless, namespace: default, labels: {app: zk, headless: "true"}, OWNER}
      spec:
        clusterIP: None
        selector: {app: zk}
        ports: [{name: tcp-client, port: 2181}, {name: tcp-quorum, port: 2888}, {name: tcp-leader-election, port: 3888}, {name: tcp-metrics, port: 7000}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: zk-client, namespace: default, labels: {app: zk, headless: "false"}, OWNER}
      spec: {selector: {app: zk}, ports: [{name: tcp-client, port: 2181}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: zk, namespace: default, labels: {app: zk}, OWNER}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: zk}}}
      """;

  /**
   * The members' start script. The first start writes a dynamic configuration, and later starts use
   * the one that ZooKeeper has written.
   */
  private static final String START_SCRIPT =
      """
      set -e
      id=$((${HOSTNAME##*-} + 1))
      if [[ ! -e /data/myid ]]; then
        echo $id >/data/myid
        mkdir -p /data/conf
        for n in 0 1 2; do
          name=zk-$n.zk-headless.default.svc.cluster.local
          echo "server.$((n + 1))=$name:2888:3888:participant;$name:2181"
        done >/data/zoo.cfg.dynamic
        echo dynamicConfigFile=/data/zoo.cfg.dynamic >/data/conf/zoo.cfg
      fi
      list=$(tail -n 1 /data/conf/zoo.cfg)
      [[ $list == dynamicConfigFile=* ]]
      printf '%s\\n' '4lw.commands.whitelist=cons, envi, conf, crst, srvr, stat, mntr, ruok' dataDir=/data standaloneEnabled=false reconfigEnabled=true skipACL=yes tickTime=2000 initLimit=10 syncLimit=2 admin.enableServer=false "$list" >/data/conf/zoo.cfg
      for n in 0 1 2; do
        until getent hosts "zk-$n.zk-headless.default.svc.cluster.local"; do sleep 0.2; done
      done
      export ZOOCFGDIR=/data/conf SERVER_JVMFLAGS=-Xmx96m
      exec zkServer.sh --config /data/conf start-foreground
      """;

  private static final String STATEFUL_SET =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: zk, namespace: default, labels: {app: zk, release: zk}, OWNER}
      spec:
        serviceName: zk-headless
        replicas: 3
        podManagementPolicy: Parallel
        selector: {matchLabels: {app: zk}}
        updateStrategy: {type: RollingUpdate}
        template:
          metadata: {labels: {app: zk, release: zk, kind: ZookeeperMember}}
          spec:
            terminationGracePeriodSeconds: 30
            automountServiceAccountToken: false
            containers:
              - name: zookeeper
                image: "docker.io/library/zookeeper:RELEASE"
                command: [/bin/bash, -c, START]
                readinessProbe: {periodSeconds: 1, exec: {command: [/bin/bash, -c, "[[ -s /data/myid ]]"]}}
                volumeMounts: [{name: data, mountPath: /data}]
        volumeClaimTemplates:
          - metadata: {name: data, labels: {app: zk, uid: UID}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """;

  private final KubernetesClient client;

  PravegaEnsemble(RunningCluster cluster) {
    this(cluster.local().client());
    client.load(stream(CRD)).create();
  }

  /** Uses a Kubernetes cluster that already has the CRD. */
  public PravegaEnsemble(KubernetesClient client) {
    this.client = client;
  }

  private static InputStream stream(String yaml) {
    return new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8));
  }

  /** Creates the Pravega resource and any missing objects that its operator would create. */
  public void createResourceAndObjects() {
    client.resource(RESOURCE).create();
    createMissingObjects();
  }

  /** Creates any missing objects for the existing Pravega resource. */
  void createMissingObjects() {
    var uid = client.resource(RESOURCE).get().getMetadata().getUid();
    create(SERVICES, uid);
    create(statefulSetYaml(), uid);
  }

  private void create(String yaml, String uid) {
    client
        .load(stream(yaml.replace("OWNER", OWNER).replace("UID", uid)))
        .items()
        .forEach(object -> {
          if (client.resource(object).get() == null) {
            client.resource(object).create();
          }
        });
  }

  private String statefulSetYaml() {
    return STATEFUL_SET
        .replace("RELEASE", ZooKeeperDistribution.MIGRATION_SOURCE_VERSION)
        .replace("START", client.getKubernetesSerialization().asJson(START_SCRIPT));
  }

  /** Deletes the Pravega resource and keeps everything that it owned. */
  void deleteResourceAndOrphanObjects() {
    var resource = client.resource(RESOURCE);
    resource.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
    resource.withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    Eventually.holds("nobody owns it", () -> resource.get() == null);
  }

  /**
   * Performs the update that the Pravega operator writes every 30 s to any StatefulSet with this
   * name, regardless of who created it.
   */
  StatefulSet overwriteStatefulSet() {
    var desired =
        client.getKubernetesSerialization().unmarshal(statefulSetYaml(), StatefulSet.class);
    return client
        .apps()
        .statefulSets()
        .inNamespace(NAMESPACE)
        .withName(NAME)
        .edit(live -> {
          live.getSpec().setReplicas(desired.getSpec().getReplicas());
          live.getSpec().setTemplate(desired.getSpec().getTemplate());
          live.getSpec().setUpdateStrategy(desired.getSpec().getUpdateStrategy());
          return live;
        });
  }

  public void awaitServing() {
    Eventually.holds(
        "three that serve",
        () ->
            pods().size() == 3
                && pods().stream().allMatch(Readiness::isPodReady)
                && addresses().values().stream()
                    .noneMatch(a -> MemberModes.modeAt(a).equals(MemberModes.NONE)));
  }

  /** Whether every member runs the ZooKeeper version that the Pravega operator starts. */
  boolean runsPravegaVersion() {
    return addresses().values().stream()
        .allMatch(address ->
            MemberModes.query(address, FourLetterCommand.SRVR)
                .contains(": " + ZooKeeperDistribution.MIGRATION_SOURCE_VERSION));
  }

  /** Returns the ensemble's pods, regardless of which operator manages them. */
  public List<Pod> pods() {
    return client.pods().inNamespace(NAMESPACE).list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().matches("zk-\\d"))
        .toList();
  }

  public SortedMap<String, String> addresses() {
    SortedMap<String, String> addresses = new TreeMap<>();
    pods().stream()
        .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
        .forEach(pod -> addresses.put(pod.getMetadata().getName(), pod.getStatus().getPodIP()));
    return addresses;
  }

  /** Returns the UIDs of the PVCs and Services by name. A recreated object has a different UID. */
  public SortedMap<String, String> pvcAndServiceUids() {
    return new TreeMap<>(
        Stream.<HasMetadata>concat(
                client
                    .resources(PersistentVolumeClaim.class)
                    .inNamespace(NAMESPACE)
                    .list()
                    .getItems()
                    .stream(),
                client.resources(Service.class).inNamespace(NAMESPACE).list().getItems().stream())
            .filter(o -> o.getMetadata().getName().matches("data-zk-\\d|zk-headless|zk-client"))
            .collect(toMap(o -> o.getMetadata().getName(), o -> o.getMetadata().getUid())));
  }

  /** Returns the PVCs that the Pravega operator would find and delete. */
  public List<String> pvcsDeletableByPravega() {
    return client
        .persistentVolumeClaims()
        .inNamespace(NAMESPACE)
        .withLabel("uid")
        .list()
        .getItems()
        .stream()
        .map((Function<PersistentVolumeClaim, String>) pvc -> pvc.getMetadata().getName())
        .toList();
  }
}
