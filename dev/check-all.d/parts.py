"""The parts of dev/check-all, and the tests that each of them runs."""

import re
from dataclasses import replace
from pathlib import Path

from steps import UNTAGGED, Environment, Layer, Part, Step

VERSIONS_FILE = Path(__file__).resolve().parents[2] / "src/main/resources/dev/quorate/validation/versions.yaml"
ZOOKEEPER_RELEASES = re.findall(r"^ *newest: (\S+)", VERSIONS_FILE.read_text(), re.MULTILINE)

HELM_4 = "QUORATE_HELM=$(dev/install/helm-4)"
OBJECT_STORE = "dev/install/object-store"
CLOUD_EMULATORS = ("dev/install/azure-emulator", "dev/install/gcs-emulator")
# An overloaded machine shows the same problems that some tests cause on purpose.
ONE_AT_A_TIME = "-Dit.parallel=false"
# These tests need the images of earlier releases.
UPGRADE_TESTS = ("UpgradeE2E", "ApiVersionUpgradeE2E", "QuietLifeE2E")


def local(tag: str, *options: str) -> list[Step]:
    return [Step(Environment(Layer.LOCAL, options), tags=(tag,))]


def node(*setup: str, versions: str = "3.9.7") -> Environment:
    """Tests cannot download anything inside the node's network. The control plane's programs include Helm."""
    return Environment(Layer.NODE, setup=("dev/install/control-plane", *setup), versions=versions)


def upgrades(*arguments: str) -> Step:
    """Earlier operators default to earlier ZooKeeper releases."""
    install = " ".join(["dev/install/released-images", *arguments])
    return Step(node(install, versions="3.9.5 3.9.6 3.9.7"), only=UPGRADE_TESTS)


def tls_tests(release: str, *without: str) -> Step:
    """Leaves out the tests that choose their own ZooKeeper releases. They are in the part "versions"."""
    environment = Environment(Layer.LOCAL, (f"-Dquorate.version={release}",))
    return Step(
        environment, package="dev.quorate.scenario", containing="tls: {", without=("*VersionsIT", "PlaintextPortIT", *without)
    )


def kubernetes_tests(version: str, tests: tuple[str, ...], *setup: str, without: tuple[str, ...] = ()) -> Step:
    return Step(Environment(Layer.APISERVER, setup=(f"QUORATE_KUBERNETES={version}", *setup)), only=tests, without=without)


HELM_TESTS = ("ReleasedApiServerIT", "HelmRollbackApiServerIT", "HelmProtectionApiServerIT")
KUBERNETES_TESTS = (
    *HELM_TESTS,
    "ChartsApiServerIT",
    "ControlPlaneApiServerIT",
    "DriftApiServerIT",
    "FieldOwnershipApiServerIT",
    "FolderProtectionApiServerIT",
    "OperatorRbacApiServerIT",
    "ProtectionApiServerIT",
    "VolumeExpansionApiServerIT",
    "WarningsApiServerIT",
)

ONE_NODE = node("dev/install/test-program kdc", OBJECT_STORE, *CLOUD_EMULATORS, versions="3.9.5 3.9.6 3.9.7 3.10.0")
APPLICATIONS = node(
    "for program in java hdfs patroni spark storm; do dev/install/test-program $program; done",
    "[[ -d target/kazoo ]] || python3 -m pip install --quiet --disable-pip-version-check --target target/kazoo kazoo==2.11.0",
    "QUORATE_NODE_IMAGES=$(dev/node/image-applications)",
    OBJECT_STORE,
)
MIGRATION = node(OBJECT_STORE, "QUORATE_HELM=${QUORATE_HELM:-$(dev/install/helm-4)}", versions="3.8.5 3.9.5 3.9.7")
WORKERS = node(OBJECT_STORE, "QUORATE_WORKERS=3", versions="3.9.5 3.9.7")
ALERTS = node("dev/install/prometheus", "QUORATE_WORKERS=3", versions="3.9.5 3.9.7")
FLUX = node("dev/install/neighbour flux", versions="3.9.5 3.9.7")

LOCAL_PARTS = [
    Part(
        "simulation",
        "simulated bootstraps and membership changes, in many more event orders than the default build tries",
        [
            Step(
                Environment(Layer.UNIT, ("-Dquorate.states=20000", "-Dquorate.schedules=20000")), package="dev.quorate.simulation"
            )
        ],
    ),
    Part(
        "campaign",
        "every member fault on every kind of ensemble, with the printed advice; past failures; ten random sequences",
        local("campaign"),
    ),
    Part(
        "crash",
        "the operator crashes after each write of a bootstrap, scaling, rolling restart or volume expansion",
        local("crash"),
    ),
    Part(
        "roll",
        "rolling restarts: approval, canary, settings, taking turns, maintenance windows, quotas, several ensembles",
        local("roll"),
    ),
    Part(
        "versions",
        "every setting on four ZooKeeper releases, and one ensemble that is upgraded through all of them",
        local("versions"),
    ),
    Part(
        "tls",
        "every integration test that uses TLS, on the latest patch of the oldest and the newest ZooKeeper minor version",
        # The operator rejects SASL on the oldest minor version.
        [tls_tests(ZOOKEEPER_RELEASES[0], "SaslWithTlsIT", "RevocationIT"), tls_tests(ZOOKEEPER_RELEASES[-1])],
    ),
    Part(
        "clients",
        "cert-manager and Vault issue certificates, and Java, Python, Node.js and Go clients connect with TLS",
        [Step(Environment(Layer.APISERVER), tags=("clients",))],
    ),
    Part("sasl", "DIGEST-MD5 and Kerberos with a real KDC: switching on and off, Kafka, HBase, Hadoop and kazoo", local("sasl")),
    Part(
        "membership",
        "spec edits during a membership change, observers, and reconfigurations made outside the operator",
        local("membership"),
    ),
    Part(
        "storage",
        "empty and corrupt disks, retained volumes, the start script, volume expansion, object storage and its proxy",
        local("storage"),
        needs={
            "/usr/sbin/clickhouse-server": "apt-get install clickhouse-server",
            "/usr/lib/squid/security_file_certgen": "apt-get install squid-openssl",
        },
    ),
    Part("cli", "the CLI against a real ensemble, and its kubeconfig handling compared with that of kubectl", local("cli")),
    Part(
        "failure",
        "loss of a majority of pods, a frozen operator, lost watch events, two installations of the operator",
        local("failure"),
    ),
    Part(
        "diagnosis",
        "causes each problem that can be reproduced, one at a time, and expects the operator to diagnose it",
        local("diagnosis", ONE_AT_A_TIME),
    ),
    Part(
        "gameday",
        "injects random faults, and expects the operator to report the correct cause",
        local("gameday", ONE_AT_A_TIME, "-Dquorate.gameday=all"),
    ),
    Part(
        "mistakes",
        "makes one mistake at a time, and checks what the operator reports",
        [
            Step(Environment(layer, ("-Dquorate.mistakes=all",)), tags=("mistakes",), package="dev.quorate.mistakes")
            for layer in (Layer.UNIT, Layer.LOCAL, Layer.APISERVER)
        ],
    ),
    Part(
        "edits",
        "edits and reverts every field, and deletes every object, in a running, stopped, paused or blocked ensemble",
        local("edits", "-Dquorate.edits=all"),
    ),
    Part(
        "idle",
        "ten idle minutes, then restarts and edits that must not cause any write",
        local("idle", "-Dquorate.rest.seconds=600"),
    ),
    Part(
        "apiserver",
        "the in-process API server compared with a real one, helm rollback, kubectl wait",
        [Step(Environment(Layer.APISERVER), tags=("apiserver",))],
    ),
    Part(
        "kubernetes",
        "charts, CRDs and RBAC permissions on the oldest and the newest supported Kubernetes version",
        [
            # The sidecar is injected without a webhook server, which needs a feature of Kubernetes 1.34.
            kubernetes_tests("1.30", KUBERNETES_TESTS, without=("FieldOwnershipApiServerIT#injectedSidecarIsLeftAlone",)),
            kubernetes_tests("1.38", KUBERNETES_TESTS),
            kubernetes_tests("1.38", HELM_TESTS, HELM_4),
        ],
    ),
    Part(
        "prometheus",
        "a real Prometheus scrapes the operator and the members",
        [Step(Environment(Layer.PROMETHEUS), tags=("prometheus",))],
    ),
]

NODE_PARTS = [
    Part(
        "node",
        "operator upgrades, rolling restarts, scaling, node drains, Helm and random faults, on a real node",
        [Step(ONE_NODE, tags=("node", UNTAGGED), without=UPGRADE_TESTS), upgrades()],
    ),
    Part(
        "sequences",
        "three random sequences of the campaign, on a real node",
        [
            Step(
                replace(node("dev/install/prometheus", "QUORATE_MAX_BACKOFF=10s"), options=("-Dquorate.campaign.count=3",)),
                tags=("campaign",),
            )
        ],
    ),
    Part(
        "applications",
        "real Kafka, Solr, Spark, Storm, HDFS and Patroni, zkCli.sh, port forwarding, Curator and kazoo, on a real node",
        [Step(APPLICATIONS, tags=("applications",))],
    ),
    Part(
        "migration",
        "migration of ensembles from other operators, from Helm charts and from outside Kubernetes, on a real node",
        [Step(MIGRATION, tags=("migration",))],
    ),
    Part(
        "workers",
        "three worker nodes: placement, drains, node failures, partitions, NetworkPolicies, full and read-only volumes",
        [Step(WORKERS, tags=("workers",))],
    ),
    Part(
        "alerts",
        "three worker nodes and a real Prometheus: outages page, and planned operations do not",
        [Step(ALERTS, tags=("alerts",))],
    ),
    Part(
        "flux",
        "Flux installs the operator and ensembles from Git, reports a stalled change and rolls it back, on a real node",
        [Step(FLUX, tags=("flux",))],
    ),
    Part("argocd", "the same with Argo CD", [Step(node("dev/install/neighbour argocd", "dev/install/helm-4"), tags=("argocd",))]),
    Part(
        "velero",
        "Velero backs up and restores a namespace with the files of its volumes, on a real node",
        [Step(node("dev/install/neighbour velero", OBJECT_STORE, "QUORATE_WORKERS=1"), tags=("velero",))],
    ),
    Part(
        "opentofu",
        "OpenTofu applies every example with kubernetes_manifest, on a real node",
        [Step(node("dev/install/neighbour opentofu"), tags=("opentofu",))],
    ),
    Part(
        "ipv6",
        "an ensemble on a dual-stack node that prefers IPv6, with injected containers and restricted pods",
        [Step(node(OBJECT_STORE, "QUORATE_CLUSTER=$(dev/node/ipv6-cluster first)"), tags=("ipv6",))],
    ),
]

# The release check may take three hours on two cores. It leaves out repetitions rather than situations. The minutes are
# estimates, and the build adds about eight. `dev/check-all --list release` shows the measured durations. In a class with @Order,
# a method can depend on earlier ones.
RELEASE = Part(
    "release",
    "a sample of every area on a real node, to run before a release",
    [
        # 83 minutes
        Step(
            ONE_NODE,
            only=(
                "EnsembleLifecycleE2E",
                "HelmReleaseE2E",
                "RollE2E#configurationChangeRestartsEveryMemberWhileLeaderTerminatesSlowly+upgradeAndDowngradeRestartEveryMember"
                "+drainDuringRollingRestartEvictsNoSecondVoter+noAcknowledgedWriteAndNoSessionWasLost",
                "ScalingE2E",
                "TlsE2E#runningEnsembleSwitchesToTls+ensembleSwitchesBackToPlaintext",
                "CredentialRotationE2E",
                "SaslE2E",
                "KerberosE2E#runningEnsembleGetsKerberosWithoutLosingASession",
                "UsersE2E#teamGetsPathThatOtherUsersCannotRead",
                "RestoreE2E",
                "FailoverE2E",
                "RecoverE2E#recoveryServesSurvivingMembersDataToExistingClients",
                "EphemeralE2E",
                "DataDivergenceE2E",
                "CorrectedMistakesE2E",
            ),
        ),
        # 16 minutes. A test that lacks the image of its release is skipped, which fails the part. Two tests need a7a6ac8b, and
        # the omitted one needs 2f3ffc8a.
        replace(
            upgrades("--oldest-and-newest", "a7a6ac8b"),
            without=("UpgradeE2E#scaleUpFinishesAfterAnUpgrade",),
        ),
        # 18 minutes
        Step(
            MIGRATION,
            only=(
                "MigrationE2E#inPlaceAdoptionWaitsForQuorumAndCanBeRolledBackHalfway+migrationToNewMembersSurvivesFaults",
                "SecuredAdoptionE2E#adoptionAndFinishSurviveOperatorKills",
            ),
        ),
        # 18 minutes
        Step(
            WORKERS,
            only=(
                "ThreeNodesE2E#membersAreSpreadOverNodesAndZones+twoNodesAreDrainedAtOnce",
                "NodeFailureE2E#nodeOfTheLeaderLosesPowerAndReturns",
                "VolumeFaultsE2E#fullVolumeOfTheLeaderIsExpanded",
                "NetworkPolicyE2E#onlyListedPodsReachTheMembers",
            ),
        ),
        # 18 minutes: three outages that must page, and one planned operation that must not
        Step(replace(ALERTS, options=("-Dquorate.rows=POWER_OFF,HUNG_DISK,FULL_VOLUME,ROLLING_RESTART",)), only=("AlertsE2E",)),
        # 12 minutes: Kafka and Solr
        Step(node("QUORATE_NODE_IMAGES=$(dev/node/image-applications)", OBJECT_STORE), only=("ApplicationsE2E",)),
        # 6 minutes
        Step(FLUX, only=("FluxE2E#toolReportsSuccessOnlyWhenTheEnsembleIsReady+stalledChangeIsReportedAndReverted",)),
    ],
)

PARTS = {part.name: part for part in [*LOCAL_PARTS, *NODE_PARTS, RELEASE]}
