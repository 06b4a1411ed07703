package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.zookeeper.znode.AclEntry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user in a namespace that the operator cannot see does not count as deleted. */
@Tag("slow")
class UnwatchedNamespaceTest extends UserZnodeTestBase {
  @Test
  void userKeepsItsAccessToAncestors() throws Exception {
    fixture.user("bi", "unseen", "Password");
    fixture.znode("zoo", "unseen", "path: /apps/unseen, owner: bi/unseen");
    for (var name : List.of("deleted", "stays")) {
      fixture.user("zoo", name, "Password");
      fixture.znode("zoo", name, "path: /apps/%s, owner: %s".formatted(name, name));
      fixture.awaitReady("zoo", name);
    }
    fixture.awaitReady("zoo", "unseen");
    delete(fixture.znode("zoo", "deleted"));
    delete(fixture.user("zoo", "deleted"));
    fixture.stopOperator();

    fixture.watched = Set.of("zoo");
    fixture.startOperator();

    fixture.await(() -> {
      fixture.advanceClock(Duration.ofMinutes(61));
      assertThat(identitiesOn("/apps")).noneMatch(id -> id.startsWith("deleted"));
    });
    assertThat(identitiesOn("/apps")).anyMatch(id -> id.startsWith("unseen"));
    assertThat(identitiesOn("/apps/unseen")).anyMatch(id -> id.startsWith("unseen"));
  }

  private List<String> identitiesOn(String path) throws Exception {
    try (var session = fixture.server().superuserSession()) {
      return session.readAcl(path).orElseThrow().acl().stream().map(AclEntry::id).toList();
    }
  }
}
