package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Indexes numbered documents through the first of several Solr pods. */
public final class SolrWorkload implements AutoCloseable {
  private static final String SOLR_CONFIG =
      """
      <config>
        <luceneMatchVersion>9.12</luceneMatchVersion>
        <schemaFactory class="ClassicIndexSchemaFactory"/>
        <updateHandler class="solr.DirectUpdateHandler2"><updateLog/></updateHandler>
        <requestHandler name="/select" class="solr.SearchHandler"/>
      </config>
      """;
  private static final String SCHEMA =
      """
      <schema name="numbers" version="1.7">
        <fieldType name="string" class="solr.StrField"/>
        <fieldType name="long" class="solr.LongPointField"/>
        <field name="id" type="string"/>
        <field name="_version_" type="long" indexed="false" stored="false"/>
        <uniqueKey>id</uniqueKey>
      </schema>
      """;

  private final RealCluster cluster;
  private final String namespace;
  private final List<String> pods;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(2))
          .build();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger counter = new AtomicInteger();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  public SolrWorkload(RealCluster cluster, String namespace, List<String> pods) {
    this.pods = pods;
    this.cluster = cluster;
    this.namespace = namespace;
  }

  /** Creates a collection with a replica on each node, and indexes five documents per second. */
  public void start() throws IOException, InterruptedException {
    cluster.await(
        namespace,
        () -> assertThat(post("admin/collections?action=CLUSTERSTATUS", "")).contains(pods));
    upload("solrconfig.xml", SOLR_CONFIG);
    upload("schema.xml", SCHEMA);
    post(
        "admin/collections?action=CREATE&name=numbers&collection.configName=numbers&numShards=1&replicationFactor="
            + pods.size(),
        "");
    var _ = writer.scheduleWithFixedDelay(this::indexNext, 0, 200, TimeUnit.MILLISECONDS);
  }

  private void upload(String file, String text) throws IOException, InterruptedException {
    send(
        "admin/configs?action=UPLOAD&name=numbers&overwrite=true&filePath=" + file,
        "application/octet-stream",
        text);
  }

  private void indexNext() {
    var id = Integer.toString(counter.incrementAndGet());
    try {
      post("numbers/update", "[{\"id\":\"%s\"}]".formatted(id));
      acknowledged.add(id);
    } catch (IOException _) {
      // A document that was not acknowledged may be lost.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until Solr acknowledges more documents. */
  public void awaitProgress() {
    int before = acknowledged.size();
    cluster.await("Solr indexes", namespace, () -> acknowledged.size() > before + 10);
  }

  /** Returns the number of acknowledged documents, all of which were read back. */
  public int assertNothingLost() {
    writer.shutdown();
    var expected = Set.copyOf(acknowledged);
    cluster.await(
        namespace,
        () -> {
          post("numbers/update?commit=true", "[]");
          var lost = new TreeSet<>(expected);
          send(
                  "numbers/select",
                  "application/x-www-form-urlencoded",
                  "q=*:*&fl=id&rows=1000000&wt=csv")
              .lines()
              .forEach(lost::remove);
          assertThat(lost).as("lost Solr documents").isEmpty();
        });
    return expected.size();
  }

  private String post(String path, String json) throws IOException, InterruptedException {
    return send(path, "application/json", json);
  }

  private String send(String path, String type, String body)
      throws IOException, InterruptedException {
    var pod = cluster.client().pods().inNamespace(namespace).withName(pods.getFirst()).get();
    if (pod == null || pod.getStatus().getPodIP() == null) {
      throw new IOException(pods.getFirst() + " is not running");
    }
    var request =
        HttpRequest.newBuilder(
                URI.create("http://%s:8983/solr/%s".formatted(pod.getStatus().getPodIP(), path)))
            .header("Content-Type", type)
            .timeout(Duration.ofMinutes(1))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    var response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(path + ": " + response.body());
    }
    return response.body();
  }

  @Override
  public void close() {
    writer.shutdownNow();
    http.shutdownNow();
  }
}
