package dev.quorate.cli.adopt.steps;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.cli.adopt.manifest.CredentialsCarryOver;
import dev.quorate.ensemble.validation.AuthMapper;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The Secrets with copies of a source's credentials, and the ZookeeperUsers for its logins. */
record CopiedCredentials(Steps steps, ResourceNames names) {
  /** Creates the Secrets, or updates those of an earlier run. */
  void createSecrets(CredentialsCarryOver credentials) {
    for (String name : credentials.secrets().keySet()) {
      if (find(name).filter(secret -> !isCopy(secret)).isPresent()) {
        throw new Steps.Stopped(
            "Nothing was changed, because a Secret %s exists that this command has not created. Delete it or rename it."
                .formatted(name));
      }
    }
    credentials.secrets().forEach(this::write);
  }

  private void write(String name, Map<String, String> data) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(names.namespace())
            .withName(name)
            .addToLabels(Labels.COPIED_FOR, names.cluster())
            .endMetadata()
            .withData(data)
            .build();
    steps.change(
        "Copy credentials of the source to Secret " + name,
        () -> steps.client().resource(secret).createOr(existing -> existing.update()));
  }

  /** Creates the users, unless a user for the same login exists. */
  void createUsers(CredentialsCarryOver credentials) {
    for (var manifest : credentials.users()) {
      var user = steps.json().convertValue(manifest, ZookeeperUser.class);
      if (users().noneMatch(other -> user.getSpec().login().equals(other.getSpec().login()))) {
        steps.change(
            "Create the ZookeeperUser %s for the login %s"
                .formatted(user.getMetadata().getName(), user.getSpec().login()),
            () -> steps.client().resource(user).create());
      }
    }
  }

  /** Returns whether an applied manifest names a copy that does not exist yet. */
  boolean areMissing(ZookeeperCluster cluster) {
    var spec = cluster.getSpec();
    if (spec.tls() == null && spec.sasl() == null) {
      return false;
    }
    return Stream.of(
            AuthMapper.toAuth(spec, cluster.getMetadata()).sourceSecrets().stream(),
            Optional.ofNullable(spec.tls())
                .map(tls -> tls.certificate())
                .map(certificate -> certificate.secretName())
                .stream(),
            users().map(user -> user.getSpec().passwordSecretName()).filter(Objects::nonNull))
        .flatMap(secrets -> secrets)
        .anyMatch(name ->
            name.startsWith(CredentialsCarryOver.secretPrefix(names.cluster()))
                && find(name).isEmpty());
  }

  /** Call this only when no member is left, because members would reject the deleted logins. */
  void delete() {
    var secrets =
        steps
            .list(Secret.class, names.namespace(), Map.of(Labels.COPIED_FOR, names.cluster()))
            .toList();
    for (var secret : secrets) {
      users()
          .filter(
              user -> secret.getMetadata().getName().equals(user.getSpec().passwordSecretName()))
          .forEach(steps::delete);
      steps.delete(secret);
    }
  }

  private Optional<Secret> find(String name) {
    return Optional.ofNullable(steps.resource(Secret.class, names.namespace(), name).get());
  }

  private boolean isCopy(Secret secret) {
    return names.cluster().equals(secret.getMetadata().getLabels().get(Labels.COPIED_FOR));
  }

  private Stream<ZookeeperUser> users() {
    return steps
        .list(ZookeeperUser.class, names.namespace())
        .filter(user -> names.cluster().equals(user.getSpec().clusterRef().name()));
  }
}
