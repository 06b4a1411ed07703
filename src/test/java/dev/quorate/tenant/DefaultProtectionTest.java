package dev.quorate.tenant;

import static dev.quorate.tenant.acl.SubtreeRule.EVERYTHING;
import static dev.quorate.tenant.acl.SubtreeRule.OPEN;
import static dev.quorate.tenant.acl.SubtreeRule.TOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.api.ZnodeProtection;
import dev.quorate.model.kubernetes.Labels;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which protection a ZookeeperZnode without {@code spec.protect} has. */
@Tag("slow")
class DefaultProtectionTest extends SubtreeRuleTestBase {
  @Test
  void createdPathHasEverythingAndAnAdoptedOneHasTop() throws Exception {
    startApplication("fresh", "Password", "").close();
    assertThat(protection("shop", "fresh")).isEqualTo(ZnodeProtection.EVERYTHING);

    createUnmanagedZnode("/adopted", everybody());
    fixture.znode("zoo", "adopted", "path: /adopted, owner: shop/fresh, adopt: true");
    awaitCondition("zoo", "adopted", "Ready", "True", "only the top znode is protected");
    assertThat(protection("zoo", "adopted")).isEqualTo(ZnodeProtection.TOP);
    assertThat(rule("/adopted")).contains(TOP);
  }

  @Test
  void resourceOfAnEarlierReleaseKeepsTop() throws Exception {
    startApplication("old", "Password", ", protect: Top").close();
    fixture.stopOperator();
    fixture.znode("shop", "old", "owner: old");
    fixture
        .client()
        .configMaps()
        .inNamespace("shop")
        .withName("old-zookeeper")
        .accept(map -> map.getMetadata().getAnnotations().remove(Labels.PROTECT));
    deleteAsSuperuser(RULES + "/shop/old");

    fixture.startOperator();

    assertThat(protection("shop", "old")).isEqualTo(ZnodeProtection.TOP);
    assertThat(rule("/shop/old")).contains(TOP);
  }

  @Test
  void onlyAnExplicitTopLiftsTheProtection() throws Exception {
    createUser("zoo", "edited");
    createUnmanagedZnode("/edited", everybody());
    var spec = "path: /edited, owner: edited, adopt: true";
    fixture.znode("zoo", "edited", spec + ", protect: Everything");
    awaitRule("/edited", EVERYTHING);

    fixture.znode("zoo", "edited", spec);
    assertThat(protection("zoo", "edited")).isEqualTo(ZnodeProtection.EVERYTHING);

    fixture.znode("zoo", "edited", spec + ", protect: Top");
    assertThat(protection("zoo", "edited")).isEqualTo(ZnodeProtection.TOP);
    assertThat(rule("/edited")).contains(TOP);

    fixture.znode("zoo", "edited", spec);
    awaitRule("/edited", EVERYTHING);
  }

  @Test
  void ownerThatIsAddedLaterProtectsEverythingAfterTheGracePeriod() throws Exception {
    createUser("shop", "late");
    fixture.znode("shop", "late", "");
    fixture.awaitReady("shop", "late");
    assertThat(rule("/shop/late")).contains(OPEN);

    fixture.znode("shop", "late", "owner: late");
    assertThat(protection("shop", "late")).isEqualTo(ZnodeProtection.TOP);
    try (var anonymous = ApplicationClient.anonymous(fixture.server())) {
      assertThat(anonymous.mayWrite("/shop/late")).isTrue();
    }

    fixture.advanceClock(MORE_THAN_A_DAY);
    awaitRule("/shop/late", EVERYTHING);
  }

  @Test
  void lostConfigMapKeepsTheProtectionAlsoWithoutARule() throws Exception {
    setEnforcement(INACTIVE);
    try (var _ = startApplication("lost", "Password", "");
        var anonymous = ApplicationClient.anonymous(fixture.server())) {
      fixture.stopOperator();
      fixture.client().configMaps().inNamespace("shop").withName("lost-zookeeper").delete();
      createUnmanagedZnode("/shop/lost/open", everybody());
      fixture.startOperator();

      fixture.await(() -> assertThat(anonymous.mayRead("/shop/lost/open")).isFalse());
    }
  }

  @Test
  void recreatedResourceGetsItsProtectionFromTheRule() throws Exception {
    startApplication("again", "Password", "").close();
    deleteLongAgo("shop", "again");

    fixture.znode("shop", "again", "owner: again");
    fixture.awaitReady("shop", "again");

    assertThat(protection("shop", "again")).isEqualTo(ZnodeProtection.EVERYTHING);
    assertThat(rule("/shop/again")).contains(EVERYTHING);
  }

  @Test
  void adoptionOpensNothingThatARuleProtects() throws Exception {
    createUser("shop", "successor");
    startApplication("guarded", "Password", "").close();
    deleteLongAgo("shop", "guarded");

    fixture.znode("zoo", "whole", "path: /shop/guarded, adopt: true");
    fixture.awaitReady("zoo", "whole");
    assertThat(rule("/shop/guarded")).contains(EVERYTHING);

    fixture.znode("zoo", "piece", "path: /shop/guarded/own, adopt: true, owner: shop/successor");
    fixture.awaitReady("zoo", "piece");
    assertThat(rule("/shop/guarded/own")).contains(EVERYTHING);
  }

  @Test
  void accessWithoutAnOwnerIsRejected() {
    assertThatThrownBy(() -> fixture.znode("shop", "granted", "access: [{user: reader}]"))
        .hasMessageContaining("access: requires an owner");
  }

  @Test
  void storedResourceWithAccessAndNoOwnerStaysValid() throws Exception {
    createUser("shop", "guest");
    var crd = Files.readString(Path.of("crds/zookeeperznodes.zookeeper.quorate.dev.yaml"));
    assertThat(crd).contains("has(self.owner)");
    fixture.apply(crd.replace("has(self.owner)", "true"));
    fixture.await(() -> fixture.znode("shop", "stored", "access: [{user: guest}]"));
    fixture.apply(crd);
    fixture.await(this::accessWithoutAnOwnerIsRejected);

    fixture.znode("shop", "stored", "access: [{user: guest}], retention: Retain");

    assertThat(protection("shop", "stored")).isEqualTo(ZnodeProtection.TOP);
    fixture.awaitReady("shop", "stored");
  }

  @Test
  void adoptionOfACopyRemovesTheOriginalUsersFromTheAncestors() throws Exception {
    createUser("bi", "copy");
    fixture.user("zookeeper", "original", "Password, whenDeleted: Keep");
    fixture.znode("zookeeper", "original", "owner: original");
    fixture.awaitReady("zookeeper", "original");
    fixture.await(() -> assertThat(fixture.secret("zookeeper", "original")).isNotNull());
    var path = "/zookeeper.apps/original";
    try (var original = fixture.connectAs("zookeeper", "original")) {
      original.create(path + "/data");
      // As in a restored copy, the user exists, but belongs to a different ensemble.
      fixture.stopOperator();
      delete(fixture.user("zookeeper", "original"));
      fixture.applyUserOf("other", "zookeeper", "original", "Password");
      fixture.startOperator();
      deleteLongAgo("zookeeper", "original");
      assertThat(original.mayRead("/zookeeper.apps")).isTrue();

      fixture.znode(
          "zoo",
          "copy",
          "path: %s, owner: bi/copy, adopt: true, protect: Everything".formatted(path));
      fixture.awaitReady("zoo", "copy");

      assertThat(original.mayRead("/zookeeper.apps")).isFalse();
    }
  }
}
