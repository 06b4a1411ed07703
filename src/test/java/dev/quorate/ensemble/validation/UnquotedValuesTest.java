package dev.quorate.ensemble.validation;

import static dev.quorate.ensemble.validation.ValidationFixture.validEnsemble;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that quoted and unquoted YAML values are equivalent, so that adding or removing quotes
 * restarts no member.
 */
class UnquotedValuesTest {
  private static final String WITH_QUOTES =
      """
      config:
        tickTime: "3000"
        maxClientCnxns: "200"
        snapCount: "1000000"
        tcpKeepAlive: "true"
        forceSync: "yes"
        pathStats.sampleRate: "0.5"
      jvm: {heap: "536870912"}
      pod:
        resources: {requests: {cpu: "0.5", memory: "1073741824"}, limits: {memory: "1073741824"}}
      storage: {data: {size: "10737418240"}}
      """;

  private static final String WITHOUT_QUOTES =
      """
      config:
        tickTime: 3000
        maxClientCnxns: 200
        snapCount: 1e6
        tcpKeepAlive: true
        forceSync: true
        pathStats.sampleRate: 0.50
      jvm: {heap: 536870912}
      pod: {resources: {requests: {cpu: 0.5, memory: 1073741824}, limits: {memory: 1073741824}}}
      storage: {data: {size: 10737418240}}
      """;

  @Test
  void revisionIsTheSameWithAndWithoutQuotes() {
    assertThat(desired(WITHOUT_QUOTES).revisions()).isEqualTo(desired(WITH_QUOTES).revisions());
    assertThat(desired(WITHOUT_QUOTES)).isEqualTo(desired(WITH_QUOTES));
  }

  @Test
  void unquotedValuesAreNormalizedForZooCfg() {
    assertThat(validEnsemble(WITHOUT_QUOTES).config())
        .containsAllEntriesOf(
            Map.of("tickTime", "3000", "snapCount", "1000000", "tcpKeepAlive", "true"));
  }

  private static DesiredResources desired(String spec) {
    Ensemble ensemble = validEnsemble(spec);
    return Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath());
  }
}
