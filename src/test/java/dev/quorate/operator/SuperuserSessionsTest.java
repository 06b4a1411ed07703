package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.observe.SuperuserPasswords;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.testing.Ensembles;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which superuser passwords the operator sends. SuperuserRotationIT tests their Secret. */
class SuperuserSessionsTest {
  private static final ResourceNames NAMES = Ensembles.three().names();

  private final SuperuserSessions sessions = new SuperuserSessions(null);

  private void read(String current, boolean isRotationComplete, String... saved) {
    sessions.onRead(
        new SuperuserPasswords(
            NAMES, Optional.ofNullable(current), List.of(saved), isRotationComplete));
  }

  private List<String> inUse() {
    return sessions.passwordsInUse(new ResourceID(NAMES.cluster(), NAMES.namespace()));
  }

  @Test
  void passwordOutlastsTheDeletionOfItsSecretUntilAllMembersHaveRestarted() {
    read("old", true);
    read(null, false);
    read("new", false, "old");
    assertThat(inUse()).containsExactly("old", "new");

    read("new", true, "old");
    assertThat(inUse()).containsExactly("new");
  }

  @Test
  void manyRotationsDoNotDisplaceThePasswordOfTheMembers() {
    read("of the members", true);
    IntStream.rangeClosed(1, 100).forEach(i -> read("rotation " + i, false));

    assertThat(inUse()).hasSize(8).startsWith("of the members").endsWith("rotation 100");
  }
}
