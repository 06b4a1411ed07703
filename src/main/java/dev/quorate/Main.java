package dev.quorate;

import dev.quorate.kubeconfig.ApiAccess;
import dev.quorate.kubeconfig.ApiAccessException;
import dev.quorate.operator.HeapShrinker;
import dev.quorate.operator.IpFamilyPreference;
import dev.quorate.operator.OperatorExit;
import dev.quorate.operator.OperatorProcess;
import dev.quorate.operator.OperatorWiring;
import dev.quorate.operator.config.ClusterDomainDetector;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.operator.config.OperatorConfig.Log;
import dev.quorate.operator.config.OperatorConfig.Parsed;
import dev.quorate.operator.log.LogSetup;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point of the operator. After SIGTERM, it finishes the running reconciliations, releases
 * the Lease and exits with 143. Otherwise it exits with an {@link OperatorExit.Code}.
 */
public final class Main {
  private static final Logger log = LoggerFactory.getLogger(Main.class);

  private Main() {}

  public static void main(String[] args) {
    IpFamilyPreference.configure(System.getenv(), System.getProperties());
    run(System.getenv(), OperatorWiring::assemble);
  }

  public static void run(
      Map<String, String> environment, OperatorProcess.ControllersFactory loopFactory) {
    switch (OperatorConfig.parse(environment)) {
      case Parsed.Invalid(List<String> errors) -> exitWithConfigErrors(errors);
      case Parsed.Valid(OperatorConfig config, List<String> warnings) -> {
        LogSetup.apply(config.log());
        warnings.forEach(log::warn);
        if (environment.containsKey("KUBERNETES_SERVICE_HOST")) {
          ClusterDomainDetector.findError(config.clusterDomain())
              .ifPresent(error -> exitWithConfigErrors(List.of(error)));
        }
        start(config, environment, loopFactory);
      }
    }
  }

  private static void exitWithConfigErrors(List<String> errors) {
    LogSetup.apply(new Log(Log.Format.TEXT, Log.Level.INFO));
    errors.forEach(log::error);
    System.exit(OperatorExit.Code.BAD_CONFIGURATION.number());
  }

  private static void start(
      OperatorConfig config,
      Map<String, String> environment,
      OperatorProcess.ControllersFactory loopFactory) {
    try {
      var process =
          OperatorProcess.create(config, findApiAccess(environment), loopFactory, Main::exit);
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(process::close));
      process.start();
      HeapShrinker.start();
    } catch (ApiAccessException e) {
      log.error("cannot start: {}", e.getMessage());
      System.exit(OperatorExit.Code.FAILED.number());
    } catch (Exception e) {
      log.error("cannot start: {}", e.getMessage(), e);
      System.exit(OperatorExit.Code.FAILED.number());
    }
  }

  private static ApiAccess findApiAccess(Map<String, String> environment) {
    return ApiAccess.find(ApiAccess.Overrides.none(), environment, Clock.systemUTC())
        .orElseThrow(() ->
            new ApiAccessException(
                "cannot find the Kubernetes API, because there is neither a ServiceAccount token nor"
                    + " a kubeconfig: "
                    + ApiAccess.missingConfigHint(environment)));
  }

  private static void exit(OperatorExit operatorExit) {
    log.atError().addKeyValue("reason", operatorExit.code()).log(operatorExit.message());
    int number = operatorExit.code().number();
    switch (operatorExit.code()) {
      // Halt immediately, because another replica may already be active.
      case LEASE_LOST -> Runtime.getRuntime().halt(number);
      // Shut down normally, but from a new thread, because the shutdown may wait for the current
      // one.
      case FAILED, BAD_CONFIGURATION, BLIND, NAMESPACES_CHANGED ->
          Thread.ofPlatform().start(() -> System.exit(number));
    }
  }
}
