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

/** The custom resource that restores one subtree into a running ensemble. */
@Group("zookeeper.quorate.dev")
@Version("v1beta1")
@Kind("ZookeeperRestore")
@Singular("zookeeperrestore")
@Plural("zookeeperrestores")
@ShortNames({"zkrestore"})
@ValidationRule(
    value = "self.metadata.name.size() <= 50",
    message =
        "metadata.name: must have at most 50 characters, because the name of a backup is derived from it; choose a shorter name")
public class ZookeeperRestore extends CustomResource<ZookeeperRestoreSpec, ZookeeperRestoreStatus>
    implements Namespaced {}
