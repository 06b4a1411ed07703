package dev.quorate.testing;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the measurements that tests publish as report entries, because Maven's reports omit them.
 * Also logs each failure at once: Maven waits for the end of the class, which can take an hour.
 */
public final class ReportEntryLogger implements TestExecutionListener {
  private static final Logger LOG = LoggerFactory.getLogger(ReportEntryLogger.class);

  @Override
  public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
    entry
        .getKeyValuePairs()
        .forEach((key, value) -> LOG.info("{}: {}: {}", test.getDisplayName(), key, value));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      LOG.error("{} failed", test.getDisplayName(), result.getThrowable().orElse(null));
    }
  }
}
