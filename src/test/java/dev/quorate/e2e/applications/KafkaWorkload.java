package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.RealCluster;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Produces numbered messages to the brokers of {@code deploy/clients/kafka.yaml}. */
record KafkaWorkload(RealCluster cluster, String namespace) {
  private static final String SERVERS =
      "--bootstrap-server=kafka-0.kafka:9092,kafka-1.kafka:9092,kafka-2.kafka:9092";
  private static final Pattern ACKNOWLEDGED =
      Pattern.compile("producer_send_success.*\"value\":\"(\\d+)\"");

  /** Starts a producer that sends ten messages per second and waits for all replicas. */
  void start() {
    createTopic("messages");
    var image = kubectl("get", "pod", "kafka-0", "-o", "jsonpath={.spec.containers[0].image}");
    kubectl(
        "run",
        "producer",
        "--image=" + image,
        "--restart=Never",
        "--command",
        "--",
        "/opt/kafka/bin/kafka-verifiable-producer.sh",
        SERVERS,
        "--topic=messages",
        "--throughput=10");
  }

  /** The controller stores a new topic in ZooKeeper, so this proves that it can write there. */
  void createTopic(String name) {
    cluster.await(
        namespace,
        () ->
            runTool(
                "topics",
                "--create --if-not-exists --partitions=3 --replication-factor=3 --config=min.insync.replicas=2 --topic="
                    + name));
  }

  Set<String> acknowledged() {
    var values = new HashSet<String>();
    ACKNOWLEDGED
        .matcher(kubectl("logs", "producer"))
        .results()
        .forEach(match -> values.add(match.group(1)));
    return values;
  }

  /** Returns the number of acknowledged messages, all of which were read back. */
  int assertNothingLost() {
    var acknowledged = acknowledged();
    kubectl("delete", "pod", "producer");
    var lost = new TreeSet<>(acknowledged);
    runTool("console-consumer", "--topic=messages --from-beginning --timeout-ms=20000")
        .lines()
        .forEach(lost::remove);
    assertThat(lost).as("lost Kafka messages").isEmpty();
    return acknowledged.size();
  }

  private String runTool(String tool, String arguments) {
    return kubectl(
        "exec",
        "kafka-0",
        "--",
        "bash",
        "-c",
        "/opt/kafka/bin/kafka-%s.sh %s %s".formatted(tool, SERVERS, arguments));
  }

  private String kubectl(String... arguments) {
    return cluster.kubectlIn(namespace, arguments);
  }
}
