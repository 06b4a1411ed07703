package dev.quorate.access;

import io.fabric8.kubernetes.client.Config;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How to ask one Kubernetes API.
 *
 * @param config its address, whom to trust there, the way through a proxy, the client certificate,
 *     and the namespace that is meant; no other credentials
 * @param identity who asks
 */
public record ApiAccess(Config config, RequestIdentity identity) {

  /**
   * What a person has chosen.
   *
   * @param kubeconfig instead of the usual files
   * @param context instead of the current one
   */
  public record Choice(Optional<Path> kubeconfig, Optional<String> context) {
    /** Leaves everything to the environment. */
    public static Choice none() {
      return new Choice(Optional.empty(), Optional.empty());
    }
  }

  /**
   * The API that kubectl would ask in the same place. Empty when there is neither a kubeconfig nor
   * a pod's service account.
   *
   * @param environment of this process
   * @param clock by which credentials expire
   * @throws AccessRefused when that API cannot be asked in the same way
   */
  public static Optional<ApiAccess> find(
      Choice choice, Map<String, String> environment, InstantSource clock) {
    var kubeconfig = kubeconfig(choice, environment);
    if (kubeconfig.isEmpty() && choice.kubeconfig().isEmpty()) {
      return ServiceAccount.mounted(environment).map(ServiceAccount::access);
    }
    return Optional.of(
        new ContextAccess(kubeconfig.choose(choice.context()), environment, clock).access());
  }

  /**
   * Where {@link #find} leads, for a message: the API's address, and the context that has it. Needs
   * no credentials.
   */
  public static String destination(Choice choice, Map<String, String> environment) {
    var kubeconfig = kubeconfig(choice, environment);
    if (kubeconfig.isEmpty()) {
      return ServiceAccount.mounted(environment)
          .map(account -> "%s (the API of this pod's cluster)".formatted(account.server()))
          .orElse("an unknown address");
    }
    var context = kubeconfig.choose(choice.context());
    return "%s (context %s)".formatted(context.cluster().entry().getServer(), context.name());
  }

  private static Kubeconfig kubeconfig(Choice choice, Map<String, String> environment) {
    return Kubeconfig.read(choice.kubeconfig().map(List::of).orElseGet(() -> usual(environment)));
  }

  /** What to do where {@link #find} finds nothing, as the rest of a sentence. */
  public static String remedy(Map<String, String> environment) {
    var existing = usual(environment);
    if (!existing.isEmpty()) {
      return "%s is empty (it has no clusters, users or contexts); fill it in, set KUBECONFIG to another file"
          .formatted(existing.getFirst());
    }
    return Kubeconfig.text(environment.get("KUBECONFIG"))
        .map("KUBECONFIG is %s, and no such file exists; correct it"::formatted)
        .orElse("set KUBECONFIG, create ~/.kube/config");
  }

  /** Those of KUBECONFIG, else that in the home directory; as far as they exist. */
  private static List<Path> usual(Map<String, String> environment) {
    var listed =
        Kubeconfig.text(environment.get("KUBECONFIG"))
            .map(files -> Arrays.stream(files.split(File.pathSeparator, -1)));
    return listed
        .orElseGet(() -> home(environment).map(home -> home + "/.kube/config").stream())
        .filter(file -> !file.isEmpty())
        .distinct()
        .map(Path::of)
        .filter(Files::exists)
        .toList();
  }

  private static Optional<String> home(Map<String, String> environment) {
    return Stream.of("HOME", "USERPROFILE")
        .flatMap(name -> Kubeconfig.text(environment.get(name)).stream())
        .findFirst();
  }
}
