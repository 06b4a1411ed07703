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

/** The custom resource for one backup of all data of an ensemble. */
@Group("zookeeper.quorate.dev")
@Version("v1beta1")
@Kind("ZookeeperBackup")
@Singular("zookeeperbackup")
@Plural("zookeeperbackups")
@ShortNames({"zkbackup"})
@ValidationRule(
    value = "self.metadata.name.size() <= 63",
    message =
        "metadata.name: must have at most 63 characters, because it is used as a label"
            + " value; choose a shorter name")
public class ZookeeperBackup extends CustomResource<ZookeeperBackupSpec, ZookeeperBackupStatus>
    implements Namespaced {}
