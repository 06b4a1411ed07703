package dev.quorate.model.quorum;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the client port of a Service that the operator has not created. */
public final class ServiceClientPort {
  private ServiceClientPort() {}

  /**
   * Returns the port of an existing Service that leads to the plaintext client port, whatever its
   * own number is.
   */
  public static Optional<ServicePort> find(Service service) {
    var clientPort = Pattern.compile("2181|(tcp-|zk-)?client").asMatchPredicate();
    var ports = service.getSpec().getPorts();
    return Stream.of(
            ports.stream().filter(port -> port.getPort() == ServerLine.CLIENT_PORT),
            ports.stream()
                .filter(port ->
                    port.getTargetPort() != null
                        && clientPort.test(String.valueOf(port.getTargetPort().getValue()))),
            ports.stream().filter(port -> clientPort.test(String.valueOf(port.getName()))))
        .flatMap(candidates -> candidates)
        .findFirst();
  }
}
