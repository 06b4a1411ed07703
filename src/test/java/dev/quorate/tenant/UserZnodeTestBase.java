package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/**
 * The base class for tests of users and znodes. Each test class gets its own {@link
 * UserZnodeFixture}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class UserZnodeTestBase {
  static final Duration MORE_THAN_A_DAY = Duration.ofHours(25);

  UserZnodeFixture fixture;

  @BeforeAll
  void setUp() {
    fixture = new UserZnodeFixture("shop", "bi", "zookeeper");
  }

  @AfterAll
  void tearDown() {
    fixture.close();
  }

  /** Creates a user with its own path, connects a client, and creates a znode with it. */
  ApplicationClient startApplication(String name, String type, String spec) throws Exception {
    fixture.user("shop", name, type);
    fixture.znode("shop", name, "owner: " + name + spec);
    fixture.awaitReady("shop", name);
    fixture.await(() -> assertThat(fixture.userReadyText("shop", name)).startsWith("True"));
    var applicationClient = fixture.connectAs("shop", name);
    applicationClient.create("/shop/" + name + "/own");
    return applicationClient;
  }

  void delete(HasMetadata resource) {
    fixture.client().resource(resource).delete();
    fixture.await(() -> assertThat(fixture.client().resource(resource).get()).isNull());
  }

  void createUnmanagedZnode(String path, AclEntry... acl) throws Exception {
    try (var session = fixture.server().superuserSession()) {
      session.create(path, List.of(acl), "by hand");
    }
  }

  static AclEntry everybody() {
    return AclEntry.forAnyone(Permission.ALL);
  }
}
