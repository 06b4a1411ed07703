package dev.quorate.api;

import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/**
 * The custom resource for an Apache ZooKeeper ensemble. The constructor creates neither a spec nor
 * a status: the finalizer is added with a new instance, whose content would overwrite what the user
 * wrote.
 */
@Group("zookeeper.quorate.dev")
@Version("v1beta1")
@Kind("ZookeeperCluster")
@Singular("zookeepercluster")
@Plural("zookeeperclusters")
@ShortNames({"zk", "zkc"})
@ValidationRule(
    value =
        "self.metadata.name.size() <= 40 || self.metadata.name.size() <= 50"
            + " && self.?spec.?adopt.?from.orValue('') == 'PravegaResource' && self.?spec.?observers.?replicas.orValue(0) == 0",
    message =
        "metadata.name: must have at most 40 characters, because pod names and labels"
            + " contain it; choose a shorter name")
@ValidationRule(
    value = "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
    message =
        "metadata.name: must be valid as a Service name; use lowercase letters, digits and"
            + " dashes, and start with a letter")
@ValidationRule(
    value =
        "!(self.?spec.?tls.?certificate.?secretName.orValue('') in [self.metadata.name + '-ca',"
            + " self.metadata.name + '-tls', self.metadata.name + '-client-tls']) ||"
            + " self.spec.tls.certificate.secretName in [?oldSelf.?spec.?tls.?certificate.?secretName]",
    message =
        "tls.certificate.secretName: the operator manages this Secret; use a different"
            + " name, or remove tls.certificate",
    optionalOldSelf = true)
public class ZookeeperCluster extends CustomResource<ZookeeperClusterSpec, ZookeeperClusterStatus>
    implements Namespaced {
  /**
   * The maximum length of a cluster name. The longest derived value is an observer's {@code
   * controller-revision-hash} label, {@code <name>-observer-<10 characters>}. A label value may
   * have 63 characters; three are reserved for future use.
   */
  public static final int LONGEST_NAME = 40;

  /**
   * The maximum length of the name of a cluster that serves a pravega resource and has no
   * observers. Pravega's operator has the same limit.
   */
  public static final int LONGEST_PRAVEGA_NAME = 50;
}
