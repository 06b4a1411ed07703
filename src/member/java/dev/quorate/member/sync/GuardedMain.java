package dev.quorate.member.sync;

import java.io.IOException;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.audit.ZKAuditProvider;
import org.apache.zookeeper.server.ExitCode;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog.DatadirException;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a ZooKeeper server with a {@link GuardedDatabase}, an {@link ExitingSnapLog} and {@link
 * ConnectionLimits}.
 */
public final class GuardedMain extends QuorumPeerMain {
  private static final Logger LOG = LoggerFactory.getLogger(QuorumPeerMain.class);

  private FileTxnSnapLog files;

  /**
   * Runs the server. Only the last argument counts, the path of zoo.cfg, because zkServer.sh also
   * passes the name of ZooKeeper's main class.
   */
  public static void main(String[] args) {
    ServiceUtils.requestSystemExit(run(args[args.length - 1]).getValue());
  }

  /** The operator recognizes the cause of a crash by ZooKeeper's exit codes and messages. */
  private static ExitCode run(String configFile) {
    try {
      new GuardedMain().initializeAndRun(new String[] {configFile});
      return ExitCode.EXECUTION_FINISHED;
    } catch (ConfigException e) {
      return fail("Invalid config", e, ExitCode.INVALID_INVOCATION);
    } catch (IllegalArgumentException e) {
      return fail("Invalid arguments", e, ExitCode.INVALID_INVOCATION);
    } catch (DatadirException e) {
      return fail("Unable to access datadir", e, ExitCode.UNABLE_TO_ACCESS_DATADIR);
    } catch (AdminServerException e) {
      return fail("Unable to start AdminServer", e, ExitCode.ERROR_STARTING_ADMIN_SERVER);
    } catch (Exception e) {
      return fail("Unexpected exception", e, ExitCode.UNEXPECTED_ERROR);
    }
  }

  private static ExitCode fail(String problem, Exception cause, ExitCode code) {
    LOG.error("{}, exiting abnormally", problem, cause);
    if (cause instanceof ConfigException) {
      // The stack trace can push the first line out of the container's termination message.
      LOG.error("{}, exiting abnormally", problem);
    }
    ZKAuditProvider.addServerStartFailureAuditLog();
    return code;
  }

  @Override
  public void runFromConfig(QuorumPeerConfig config) throws IOException, AdminServerException {
    files = new ExitingSnapLog(config.getDataLogDir(), config.getDataDir());
    super.runFromConfig(config);
  }

  @Override
  protected QuorumPeer getQuorumPeer() throws SaslException {
    return new Peer(files);
  }

  private static final class Peer extends QuorumPeer {
    private final FileTxnSnapLog files;

    Peer(FileTxnSnapLog files) throws SaslException {
      this.files = files;
    }

    /** ZooKeeper calls this once, before it has opened a file. */
    @Override
    public void setTxnFactory(FileTxnSnapLog unused) {
      super.setTxnFactory(files);
    }

    /** ZooKeeper calls this once, with a database that is not loaded yet. */
    @Override
    public void setZKDatabase(ZKDatabase unguarded) {
      unguarded.getDataTree().shutdownWatcher();
      super.setZKDatabase(new GuardedDatabase(getTxnFactory(), this::withholdsSnapshots));
    }

    @Override
    public void setCnxnFactory(ServerCnxnFactory factory) {
      super.setCnxnFactory(factory);
      ConnectionLimits.followSpec(factory);
    }

    @Override
    public void setSecureCnxnFactory(ServerCnxnFactory factory) {
      super.setSecureCnxnFactory(factory);
      ConnectionLimits.followSpec(factory);
    }

    /** A quarantined leader sends its data only until it has a quorum, which may depend on that. */
    private boolean withholdsSnapshots() {
      return Boolean.getBoolean("zookeeper.quorate.quarantined")
          && getZabState() == ZabState.BROADCAST;
    }
  }
}
