package dev.quorate.operator.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import dev.quorate.runtime.client.ApiConnectivityLogger;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/**
 * A log filter for the warnings with which libraries report that they retry. Warnings that are
 * caused by a connection failure are dropped, because {@link ApiConnectivityLogger} reports that
 * once for all libraries. For the others, the messages of the causes are as informative as the
 * stack trace.
 */
final class LibraryWarningFilter extends Filter<ILoggingEvent> {

  @Override
  public FilterReply decide(ILoggingEvent event) {
    boolean alreadyReported = isLibraryWarning(event) && hasCause(event, IOException.class);
    return alreadyReported
            || isCanceledElectionRequest(event)
            || isClosedTlsConnection(event)
            || isMissingSnapshotTrailer(event)
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }

  /** A backup observer restarts its election when it learns the ensemble's configuration. */
  private static boolean isCanceledElectionRequest(ILoggingEvent event) {
    return event.getLoggerName().endsWith(".QuorumCnxManager")
        && hasCause(event, RejectedExecutionException.class);
  }

  /**
   * A member resets its connections when it stops, and a closed session cancels its connection
   * attempt. The caller handles the failed request. But only the library names the cause of a
   * failed handshake.
   */
  private static boolean isClosedTlsConnection(ILoggingEvent event) {
    return event.getLoggerName().endsWith(".ClientCnxnSocketNetty")
        && (hasCause(event, IOException.class) || hasCause(event, CancellationException.class))
        && !hasCause(event, SSLHandshakeException.class);
  }

  /** Quorate writes snapshots without the optional digest and last zxid on purpose. */
  private static boolean isMissingSnapshotTrailer(ILoggingEvent event) {
    return event.getLoggerName().endsWith(".DataTree")
        && String.valueOf(event.getMessage()).startsWith("Got EOF");
  }

  private static boolean hasCause(ILoggingEvent event, Class<? extends Throwable> type) {
    return causes(event).anyMatch(cause -> type.isInstance(cause.getThrowable()));
  }

  static boolean isLibraryWarning(ILoggingEvent event) {
    return event.getLevel() == Level.WARN
        && event.getThrowableProxy() != null
        && !event.getLoggerName().startsWith("dev.quorate");
  }

  /** Joins the messages of the exception chain, from the outermost exception to the root cause. */
  static String causes(ILoggingEvent event, String separator) {
    return causes(event)
        .map(IThrowableProxy::getMessage)
        .filter(message -> message != null && !message.isBlank())
        .distinct()
        .collect(Collectors.joining(separator));
  }

  private static Stream<ThrowableProxy> causes(ILoggingEvent event) {
    return Stream.iterate(event.getThrowableProxy(), t -> t != null, IThrowableProxy::getCause)
        .filter(ThrowableProxy.class::isInstance)
        .map(ThrowableProxy.class::cast);
  }
}
