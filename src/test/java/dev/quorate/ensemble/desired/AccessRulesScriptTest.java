package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.AccessRulesStage;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a member takes the requirement to enforce access rules from the membership list. */
class AccessRulesScriptTest extends MemberScriptTestBase {
  @ParameterizedTest
  @EnumSource(names = {"WANTED", "REQUIRED"})
  void memberWithAnEmptyVolumeGetsTheRequirement(AccessRulesStage stage) throws Exception {
    Files.writeString(ensemble.membership().resolve(RecordKeys.ACCESS_RULES), stage.text());

    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();

    var settings = Files.readAllLines(member.confDir().resolve("zoo.cfg"));
    assertThat(settings.contains("quorate.requireAccessRules=true"))
        .isEqualTo(stage == AccessRulesStage.REQUIRED);
  }
}
