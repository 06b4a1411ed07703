package dev.quorate.member.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Arrays;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Lets additional log lines pass. It changes no logger's level and denies nothing, so it cannot
 * hide a line that the spec enables, and leaves nothing behind.
 */
final class VerboseFilter extends TurboFilter {
  /** Libraries stay as they are. Jetty, for example, logs Authorization headers at DEBUG. */
  private static final String ZOOKEEPER = "org.apache.zookeeper";

  private static final String AUDIT = ZOOKEEPER + ".audit";

  /** Loggers that reveal credentials at DEBUG. */
  private static final List<String> SENSITIVE =
      Arrays.asList(
          // The old and the new value of a setting, such as the password of a key store.
          ZOOKEEPER + ".common.ZKConfig",
          // A failed transaction, with its data and ACL.
          ZOOKEEPER + ".server.DataTree",
          // The password hashes in digest ACLs.
          ZOOKEEPER + ".server.PrepRequestProcessor",
          // The password hashes of clients, including the superuser.
          ZOOKEEPER + ".server.ZooKeeperServer",
          // The expected key, and the one that a client has sent.
          ZOOKEEPER + ".server.auth.KeyAuthenticationProvider");

  private final Level lowest;
  private final String scope;

  private VerboseFilter(Level lowest, String scope) {
    this.lowest = lowest;
    this.scope = scope;
  }

  /**
   * Enables a level for a logger and its children, and returns the action that undoes it.
   *
   * @throws IllegalArgumentException with a message for the user, if that would have no effect
   */
  static Runnable install(String level, String logger) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    VerboseFilter filter = new VerboseFilter(Level.toLevel(level), logger);
    filter.checkScope(context);
    filter.start();
    context.addTurboFilter(filter);
    return () -> context.getTurboFilterList().remove(filter);
  }

  private void checkScope(LoggerContext context) {
    if (!isWithin(scope, ZOOKEEPER) || (context.exists(scope) == null && !isOnClassPath(scope))) {
      throw new IllegalArgumentException(
          scope
              + " is not a class or package of ZooKeeper; use a name such as "
              + ZOOKEEPER
              + ".server.quorum");
    }
    if (isWithin(scope, AUDIT)) {
      throw new IllegalArgumentException("only spec.logging can change the audit logger");
    }
    if (isSensitive(scope, lowest)) {
      throw new IllegalArgumentException(
          scope + " logs credentials at DEBUG; only spec.logging can enable that");
    }
  }

  /** A logger exists only after its class has been initialized. */
  private static boolean isOnClassPath(String name) {
    String path = "/" + name.replace('.', '/');
    return VerboseFilter.class.getResource(path + ".class") != null
        || VerboseFilter.class.getResource(path + "/") != null;
  }

  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] params, Throwable cause) {
    String name = logger.getName();
    return level.isGreaterOrEqual(lowest)
            && isWithin(name, scope)
            && !isWithin(name, AUDIT)
            && !isSensitive(name, level)
        ? FilterReply.ACCEPT
        : FilterReply.NEUTRAL;
  }

  private static boolean isSensitive(String logger, Level level) {
    return !level.isGreaterOrEqual(Level.INFO)
        && SENSITIVE.stream().anyMatch(sensitive -> isWithin(logger, sensitive));
  }

  /** Logback separates a child from its parent with a dot or a dollar sign. */
  private static boolean isWithin(String logger, String parent) {
    return logger.startsWith(parent)
        && (logger.length() == parent.length()
            || ".$".indexOf(logger.charAt(parent.length())) >= 0);
  }
}
