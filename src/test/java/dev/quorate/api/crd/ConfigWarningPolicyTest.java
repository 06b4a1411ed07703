package dev.quorate.api.crd;

import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.testing.GoldenFile;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Checks that the admission policies in {@code deploy/warnings} use the same keys and values as the
 * operator.
 */
class ConfigWarningPolicyTest {
  @Test
  void committedPolicyFilesMatchTheGeneratedOnes() throws IOException {
    GoldenFile.at("deploy/warnings/zookeeper-config.yaml")
        .assertUpToDate(
            "# Generated from config-keys.yaml. To refresh it:\n# "
                + GoldenFile.refreshCommand(getClass())
                + "\n"
                + ConfigWarningPolicy.generateYaml(ValidationTables.fromClasspath().configKeys()),
            getClass());
    GoldenFile.at("deploy/warnings/zookeeper-annotations.yaml")
        .assertUpToDate(
            "# Generated from the operator's own rules. To refresh it:\n# "
                + GoldenFile.refreshCommand(getClass())
                + "\n"
                + AnnotationAdmissionPolicy.generateYaml(),
            getClass());
  }
}
