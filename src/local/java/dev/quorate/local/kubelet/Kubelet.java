package dev.quorate.local.kubelet;

import dev.quorate.local.api.subresource.PodRuntime;
import dev.quorate.local.controllers.ClusterInformers;
import dev.quorate.local.controllers.LocalEventRecorder;
import dev.quorate.local.controllers.NamespacedName;
import dev.quorate.local.controllers.NodeLifecycleController;
import dev.quorate.local.controllers.VolumeDirectories;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The kubelet of the local cluster. It runs every pod that is bound to its nodes as local
 * processes, with one {@link PodWorker} per pod. Tests also use it to inject faults, such as
 * signals, empty disks and power losses.
 */
public final class Kubelet implements PodRuntime, AutoCloseable {
  private final KubeletContext services;
  private final LocalEventRecorder eventRecorder;
  private final PodIpAllocator podIpAllocator;
  private final LocalNodes node;
  private final HostsFile hosts;
  private final Map<String, PodWorker> workers = new ConcurrentHashMap<>();
  private final NodeLifecycleController nodeLifecycle;
  private final Set<String> poweredOffNodes = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** The collaborators of the kubelet. */
  public record Dependencies(
      VolumeDirectories volumeDirectories,
      ImageRegistry imageRegistry,
      ProcessSupervisor processSupervisor) {}

  /** Registers the nodes and starts running pods. */
  public Kubelet(
      KubernetesClient client,
      ClusterInformers informers,
      Dependencies dependencies,
      KubeletSettings settings) {
    var files = new NodeFiles(settings.workDirectory().toAbsolutePath());
    install(files);
    this.eventRecorder = new LocalEventRecorder(client, "kubelet");
    this.services =
        new KubeletContext(
            settings,
            client,
            informers,
            dependencies.volumeDirectories(),
            dependencies.imageRegistry(),
            files,
            new KubeletContext.RuntimeServices(
                dependencies.processSupervisor(), eventRecorder, InstantSource.system()));
    this.podIpAllocator = new PodIpAllocator(client.getMasterUrl().getPort());
    this.hosts = new HostsFile(files.hostsFile(), informers);
    this.node = new LocalNodes(client, settings.nodeCount());
    this.nodeLifecycle = new NodeLifecycleController(client, settings.nodeGracePeriod());
    node.register(services.runtimeServices().clock().instant());
    informers.onChange(Pod.class, this::onPodChanged);
    informers.onChange(ConfigMap.class, this::onConfigChanged);
    informers.onChange(Secret.class, this::onConfigChanged);
  }

  private static void install(NodeFiles files) {
    try {
      files.install();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the cluster's DNS, which JVMs outside pods can use and in which tests can hide names.
   */
  public HostsFile hostsFile() {
    return hosts;
  }

  /** Returns the files that a JVM outside a pod needs to resolve the names of pods and Services. */
  public NodeFiles files() {
    return services.files();
  }

  private void onPodChanged(Pod changed) {
    var uid = changed.getMetadata().getUid();
    var current = services.informers().get(Pod.class, NamespacedName.of(changed));
    boolean exists = current != null && current.getMetadata().getUid().equals(uid);
    if (!exists) {
      onPodRemoved(uid);
    } else if (isRunning(current.getSpec().getNodeName())) {
      workers.computeIfAbsent(uid, u -> createWorker(current)).onPodUpdated(current);
    }
  }

  private boolean isRunning(String nodeName) {
    return node.contains(nodeName) && !poweredOffNodes.contains(nodeName) && !closed;
  }

  private void onPodRemoved(String uid) {
    var worker = workers.get(uid);
    if (worker != null) {
      worker.onPodRemoved();
      removeIfTerminated(uid);
    }
  }

  private PodWorker createWorker(Pod pod) {
    var ip = podIpAllocator.allocate();
    try {
      var sandbox = PodSandbox.create(services, pod, ip);
      return new PodWorker(
          services,
          sandbox,
          () -> {
            podIpAllocator.release(ip);
            onPodChanged(pod);
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void removeIfTerminated(String uid) {
    workers.computeIfPresent(uid, (u, worker) -> worker.isTerminated() ? null : worker);
  }

  private void onConfigChanged(HasMetadata object) {
    var namespace = object.getMetadata().getNamespace();
    workers.values().stream()
        .filter(w -> w.pod().getMetadata().getNamespace().equals(namespace))
        .forEach(PodWorker::scheduleVolumeSync);
  }

  /**
   * Returns the log of the container's latest run or, with {@code previous}, of the run before it.
   */
  @Override
  public Optional<Path> findLogFile(
      String namespace, String pod, String container, boolean previous) {
    return findContainer(namespace, pod, container)
        .flatMap(c -> c.logFile(previous))
        .filter(Files::exists);
  }

  @Override
  public Optional<Process> exec(
      String namespace, String pod, String container, List<String> command) throws IOException {
    var found = findContainer(namespace, pod, container);
    return found.isPresent() ? found.get().exec(command) : Optional.empty();
  }

  private Optional<PodContainer> findContainer(String namespace, String pod, String name) {
    return findWorker(namespace, pod)
        .flatMap(worker ->
            worker
                .containers()
                .filter(c -> name == null || c.name().equals(name))
                .reduce((a, b) -> b));
  }

  /**
   * Returns the logs of all runs of all pods with this name, including deleted pods, oldest first.
   */
  public List<Path> logFiles(String namespace, String pod) {
    try {
      return services.files().logs(namespace, pod);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<PodWorker> findWorker(String namespace, String pod) {
    return workers.values().stream()
        .filter(w -> w.pod().getMetadata().getNamespace().equals(namespace))
        .filter(w -> w.pod().getMetadata().getName().equals(pod))
        .filter(w -> !w.isTerminated())
        .min(Comparator.comparing(PodWorker::isRemovedFromApi));
  }

  private PodWorker requireWorker(String namespace, String pod) {
    return findWorker(namespace, pod)
        .orElseThrow(() -> new NoSuchElementException("no pod %s/%s".formatted(namespace, pod)));
  }

  /**
   * Sends a signal such as {@code KILL}, {@code STOP} or {@code CONT} to all processes of a pod.
   */
  public void signal(String namespace, String pod, String signal) {
    requireWorker(namespace, pod).containers().forEach(c -> c.signal(signal));
  }

  /** Kills a pod's containers, and reports that they have exceeded their memory limit. */
  public void killForMemory(String namespace, String pod) {
    requireWorker(namespace, pod).containers().forEach(PodContainer::killForMemory);
  }

  /** Evicts a pod as if an emptyDir had exceeded its size limit. */
  public void evictForStorage(String namespace, String pod) {
    requireWorker(namespace, pod).evict("Usage of EmptyDir volume exceeds the limit. ");
  }

  /** Kills all containers of a node, which then starts no pod and reports no status. */
  public void powerOff(String nodeName) {
    if (!node.contains(nodeName)) {
      throw new NoSuchElementException("no node " + nodeName);
    }
    poweredOffNodes.add(nodeName);
    workersOn(nodeName).forEach(PodWorker::powerOff);
    nodeLifecycle.onHeartbeatsStopped(nodeName);
  }

  /** Boots a node if it is powered off. Its pods start again, and keep their emptyDir volumes. */
  public void powerOn(String nodeName) {
    if (!poweredOffNodes.contains(nodeName)) {
      return;
    }
    nodeLifecycle.onHeartbeatsResumed(nodeName);
    node.reportReady(nodeName, services.runtimeServices().clock().instant());
    var rebooted = workersOn(nodeName).toList();
    poweredOffNodes.remove(nodeName);
    services.informers().list(Pod.class).forEach(this::onPodChanged);
    rebooted.forEach(PodWorker::reboot);
  }

  private Stream<PodWorker> workersOn(String nodeName) {
    return workers.values().stream().filter(w -> nodeName.equals(w.pod().getSpec().getNodeName()));
  }

  /** Returns the process ID of the pod's first running container. */
  public OptionalLong pid(String namespace, String pod) {
    return findWorker(namespace, pod).stream()
        .flatMap(PodWorker::containers)
        .map(PodContainer::pid)
        .filter(OptionalLong::isPresent)
        .findFirst()
        .orElse(OptionalLong.empty());
  }

  /**
   * Returns the process IDs of all running containers, so that tests can check that none is leaked.
   */
  public List<Long> pids() {
    return workers.values().stream()
        .flatMap(PodWorker::containers)
        .map(PodContainer::pid)
        .filter(OptionalLong::isPresent)
        .map(OptionalLong::getAsLong)
        .toList();
  }

  /**
   * Kills a pod's containers, empties its PVCs while nothing is running, and lets the pod restart.
   */
  public void wipeVolumes(String namespace, String pod) {
    var worker = requireWorker(namespace, pod);
    worker.powerOff();
    try {
      for (var volume : worker.sandbox().volumes().persistentVolumeNames(worker.pod())) {
        services.volumeDirectories().clear(volume);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      worker.powerOn();
    }
  }

  /** Empties a PVC that no running container uses. */
  public void wipePvc(String namespace, String name) {
    var pvc =
        services.informers().get(PersistentVolumeClaim.class, new NamespacedName(namespace, name));
    try {
      services.volumeDirectories().clear(pvc.getSpec().getVolumeName());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the directory that holds the files of a bound PVC. */
  public Path volumeDirectory(String namespace, String pvcName) {
    var pvc =
        services
            .informers()
            .get(PersistentVolumeClaim.class, new NamespacedName(namespace, pvcName));
    return services.volumeDirectories().pathOf(pvc.getSpec().getVolumeName());
  }

  /**
   * Stops starting containers and reporting their status. The {@link ProcessSupervisor} kills the
   * running processes.
   */
  @Override
  public void close() {
    closed = true;
    workers.values().forEach(PodWorker::shutDown);
    nodeLifecycle.close();
    hosts.close();
    eventRecorder.close();
  }
}
