package dev.quorate.cli.cluster;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.internal.ExecWebSocketListener;
import io.fabric8.kubernetes.client.dsl.internal.PodOperationContext;
import io.fabric8.kubernetes.client.dsl.internal.PodOperationContext.StreamContext;
import io.fabric8.kubernetes.client.utils.URLUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reaches a member's port through the Kubernetes API: by {@code exec}, or else by port forwarding.
 * A user needs the RBAC permission for only one of them. {@code exec} comes first because it is
 * faster, and also reaches a member whose pod has no relay on localhost (decision 21).
 */
public final class TunnelRoutes implements MemberRoutes {
  @Override
  public Route open(KubernetesClient client, String namespace, PodSummary pod, int port) {
    return open(client, namespace, pod, ResourceKeys.SERVER_CONTAINER, port);
  }

  @Override
  public Route open(
      KubernetesClient client, String namespace, PodSummary pod, String container, int port) {
    var target = new MemberScript.Target(client, namespace, pod.name(), container);
    var command = ExecTransport.relayCommand(pod.ip().orElse("localhost"), port);
    return tunnel(new ExecTransport(() -> exec(target, command)), target, port);
  }

  @Override
  public Route openFor(
      KubernetesClient client,
      String namespace,
      PodSummary pod,
      List<FourLetterCommand> commands,
      Duration timeout) {
    if (pod.needsTls()) {
      return open(client, namespace, pod, pod.port());
    }
    var target = new MemberScript.Target(client, namespace, pod.name());
    var command =
        BatchTransport.command(pod.ip().orElse("localhost"), pod.port(), commands, timeout);
    return tunnel(new BatchTransport(() -> exec(target, command)), target, pod.port());
  }

  private static Route tunnel(Tunnel.Transport exec, MemberScript.Target target, int port) {
    var pod = target.client().pods().inNamespace(target.namespace()).withName(target.pod());
    try {
      return new Tunnel(List.of(exec, new PortForwardTransport(pod, port)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The client's own {@code exec} would first read the pod twice. */
  private static ExecWatch exec(MemberScript.Target target, String... command) {
    var client = target.client();
    var streams =
        PodOperationContext.builder()
            .containerId(target.container())
            .redirectingIn(true)
            .output(new StreamContext())
            .error(new StreamContext())
            .build();
    var path = "api/v1/namespaces/%s/pods/%s/exec".formatted(target.namespace(), target.pod());
    var url = new URLUtils.URLBuilder(URLUtils.join(client.getMasterUrl().toString(), path));
    List.of(command).forEach(argument -> url.addQueryParameter("command", argument));
    streams.addQueryParameters(url);
    var watch =
        new ExecWebSocketListener(streams, Background::run, client.getKubernetesSerialization());
    long timeout = client.getConfiguration().getRequestTimeout();
    var opening =
        client
            .getHttpClient()
            .newWebSocketBuilder()
            .uri(URI.create(url.build().toString()))
            .subprotocol("v4.channel.k8s.io")
            .connectTimeout(timeout, TimeUnit.MILLISECONDS)
            .buildAsync(watch);
    Utils.waitUntilReadyOrFail(opening, timeout, TimeUnit.MILLISECONDS);
    return watch;
  }
}
