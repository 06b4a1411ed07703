package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a new ZookeeperZnode inherits neither the data nor the users of unrelated ones. */
@Tag("slow")
class ReusedPathTest extends UserZnodeTestBase {
  private String firstReadyText(String name, String spec) {
    fixture.znode("zoo", name, spec);
    fixture.await(() -> assertThat(fixture.conditionText("zoo", name, "Ready")).isNotEmpty());
    return fixture.conditionText("zoo", name, "Ready");
  }

  private void createUser(String namespace, String name) {
    fixture.user(namespace, name, "Password");
    fixture.await(() -> assertThat(fixture.userReadyText(namespace, name)).startsWith("True"));
  }

  @Test
  void ownerOfErasedDataHasNoAccessToTheNextApplication() throws Exception {
    createUser("shop", "next");
    try (var previous = startApplication("erased", "Certificate", ", retention: Delete")) {
      delete(fixture.znode("shop", "erased"));

      fixture.znode("shop", "next", "path: /shop/erased, owner: next, protect: Everything");
      fixture.awaitReady("shop", "next");

      assertThat(previous.mayRead("/shop/erased")).isFalse();
    }
  }

  @Test
  void dataThatWasRetainedLongAgoNeedsAdoption() throws Exception {
    assertThat(firstReadyText("retained", "path: /retained")).startsWith("True");
    createUnmanagedZnode("/retained/data", everybody());
    delete(fixture.znode("zoo", "retained"));
    createUser("zoo", "unrelated");
    fixture.advanceClock(MORE_THAN_A_DAY);

    assertThat(firstReadyText("unrelated", "path: /retained, owner: unrelated"))
        .startsWith("False PathTaken");
  }

  @Test
  void readerOfExistingDataNeedsAdoption() throws Exception {
    createUser("zoo", "reader");
    try (var _ = startApplication("read", "Password", ", access: [{user: zoo/reader}]")) {
      delete(fixture.znode("shop", "read"));
    }

    assertThat(firstReadyText("reader", "path: /shop/read, owner: reader"))
        .startsWith("False PathTaken");
  }
}
