package dev.quorate.scenario;

import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Records every watch event about one ensemble while it forms, in order. */
public final class BootstrapRecorder implements AutoCloseable {
  private final ResourceNames resourceNames;
  private final List<Boolean> bootstrapFlags = new ArrayList<>();
  private final List<Boolean> formed = new ArrayList<>();
  private final Set<String> pods = new TreeSet<>();
  private final Set<String> superusers = new TreeSet<>();
  private final List<Watch> watches = new ArrayList<>();

  private BootstrapRecorder(ResourceNames resourceNames) {
    this.resourceNames = resourceNames;
  }

  /** Starts recording. Call this before any object of the ensemble exists. */
  public static BootstrapRecorder of(KubernetesClient client, ResourceNames resourceNames) {
    var recorder = new BootstrapRecorder(resourceNames);
    recorder.watch(client, StatefulSet.class, recorder::onEvent);
    recorder.watch(client, ConfigMap.class, recorder::onEvent);
    recorder.watch(client, Pod.class, pod -> recorder.pods.add(identity(pod)));
    recorder.watch(client, Secret.class, secret -> recorder.superusers.add(identity(secret)));
    return recorder;
  }

  private <T extends HasMetadata> void watch(
      KubernetesClient client, Class<T> type, Consumer<T> handler) {
    var watcher =
        new Watcher<T>() {
          @Override
          public void eventReceived(Action action, T object) {
            synchronized (BootstrapRecorder.this) {
              handler.accept(object);
            }
          }

          @Override
          public void onClose(WatcherException cause) {
            throw new IllegalStateException("the record has a gap", cause);
          }
        };
    watches.add(client.resources(type).inNamespace(resourceNames.namespace()).watch(watcher));
  }

  private void onEvent(StatefulSet set) {
    appendIfChanged(bootstrapFlags, bootstrapFlag(set));
  }

  private void onEvent(ConfigMap map) {
    if (map.getMetadata().getName().equals(resourceNames.membershipConfigMap())) {
      appendIfChanged(formed, Boolean.parseBoolean(map.getData().get("formed")));
    }
  }

  private static void appendIfChanged(List<Boolean> values, boolean value) {
    if (values.isEmpty() || values.getLast() != value) {
      values.add(value);
    }
  }

  private static boolean bootstrapFlag(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .anyMatch(variable -> variable.getName().equals("QUORATE_BOOTSTRAP"));
  }

  private static String identity(HasMetadata object) {
    return object.getMetadata().getName() + " " + object.getMetadata().getUid();
  }

  /** Returns the successive values of the bootstrap flag in the pod template. */
  public synchronized List<Boolean> bootstrapFlags() {
    return List.copyOf(bootstrapFlags);
  }

  /** Returns the successive values of {@code formed} in the membership ConfigMap. */
  public synchronized List<Boolean> formedValues() {
    return List.copyOf(formed);
  }

  /** Returns the name and UID of every pod that has existed. */
  public synchronized Set<String> pods() {
    return Set.copyOf(pods);
  }

  /** Returns the name and UID of every Secret that has existed. */
  public synchronized Set<String> superusers() {
    return Set.copyOf(superusers);
  }

  @Override
  public void close() {
    watches.forEach(Watch::close);
  }
}
