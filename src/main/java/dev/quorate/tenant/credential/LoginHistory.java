package dev.quorate.tenant.credential;

import dev.quorate.api.UserType;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The current login of a user and the previous logins that are still valid. A login is an ACL
 * identity in the form {@code scheme:id}. The history is stored in annotations of the user's
 * Secret, so that a rotation continues after the operator restarts.
 *
 * @param current the login of the credentials in the Secret
 * @param changedAt when the Secret got these credentials
 * @param previous the previous logins, each with its expiry time
 * @param subjectSuffix what distinguishes the user's certificates from revoked ones; empty if the
 *     user was never revoked
 */
public record LoginHistory(
    String current, Instant changedAt, SortedMap<String, Instant> previous, String subjectSuffix) {
  public LoginHistory {
    previous = Collections.unmodifiableSortedMap(GracePeriod.limit(previous));
  }

  /**
   * Returns the annotations without the logins of other users. Anyone who can write the Secret
   * could otherwise add any identity to the ACLs that contain this user, or take over its entries.
   */
  public static Map<String, String> withOwnLoginsOnly(
      Map<String, String> annotations, Predicate<String> isOwn, Instant now) {
    var claimed =
        fromAnnotations(annotations.getOrDefault(Labels.LOGIN, ""), annotations, isOwn, now);
    var checked = new TreeMap<>(annotations);
    checked.remove(Labels.FORMER_DIGEST);
    checked.putAll(claimed.toAnnotations());
    if (!isOwn.test(claimed.current())) {
      checked.remove(Labels.LOGIN);
    }
    return checked;
  }

  /** Returns the annotations of a Secret whose logins have ended. */
  public static Map<String, String> annotationsAfterRevocation(String suffix) {
    return Map.of(
        Labels.LOGIN,
        "",
        Labels.FORMER_LOGINS,
        "",
        Labels.FORMER_DIGEST,
        "",
        Labels.SUBJECT_SUFFIX,
        suffix);
  }

  public static String subjectSuffix(Map<String, String> annotations) {
    var suffix = annotations.getOrDefault(Labels.SUBJECT_SUFFIX, "");
    return suffix.matches(UserIdentity.SUBJECT_SUFFIX_PATTERN) ? suffix : "";
  }

  /**
   * Starts the history of a Secret that gets its first login. ACLs may contain other logins that
   * were never recorded.
   *
   * @param annotations the annotations of the Secret, which may name a login whose credentials are
   *     lost
   */
  static LoginHistory start(String login, Map<String, String> annotations, Instant now) {
    return ofLostCredentials(annotations, now)
        .map(history -> history.withNewLogin(login, now))
        .orElseGet(() ->
            new LoginHistory(login, now, Collections.emptySortedMap(), subjectSuffix(annotations)));
  }

  /** Returns the history of a login whose credentials are no longer in the Secret. */
  static Optional<LoginHistory> ofLostCredentials(Map<String, String> annotations, Instant now) {
    return Optional.ofNullable(annotations.get(Labels.LOGIN))
        .filter(lost -> !lost.isEmpty())
        .map(lost -> fromAnnotations(lost, annotations, _ -> true, now));
  }

  /**
   * Reads the history from a Secret, including a password that a user has written into it.
   *
   * @return empty if the Secret contains no credentials
   */
  static Optional<LoginHistory> fromSecret(
      String name, Map<String, String> data, Map<String, String> annotations, Instant now) {
    var login = annotations.getOrDefault(Labels.LOGIN, "");
    boolean hasJaasFile = data.containsKey(SaslCredentials.JAAS_KEY);
    boolean hasCertificate = data.containsKey(ResourceKeys.CLIENT_PEM);
    if (UserIdentity.isSasl(login) && hasJaasFile) {
      return Optional.of(fromAnnotations(login, annotations, _ -> true, now));
    }
    // A SASL login counts only with both its annotation and its JAAS file.
    if (UserIdentity.isSasl(login) || (login.isEmpty() && hasJaasFile)) {
      return Optional.empty();
    }
    // Without the annotation, the keys show the type.
    if (login.isEmpty() ? hasCertificate : UserIdentity.isCertificate(login)) {
      var subject =
          UserIdentity.certificateLogin(UserIdentity.commonName(name, subjectSuffix(annotations)));
      return hasCertificate
          ? Optional.of(fromAnnotations(subject, annotations, _ -> true, now))
          : Optional.empty();
    }
    return SecretData.decode(data, ResourceKeys.PASSWORD)
        .filter(password -> !password.isBlank())
        .map(password -> ofPassword(name, password, annotations, now));
  }

  /** A password that differs from the annotated login was edited, which counts as a rotation. */
  private static LoginHistory ofPassword(
      String name, String password, Map<String, String> annotations, Instant now) {
    var rawLogin = UserIdentity.passwordLogin(name, password);
    var annotated = annotations.getOrDefault(Labels.LOGIN, "");
    // Some clients treat a trailing newline as part of the password, and others do not.
    return fromAnnotations(annotated.isEmpty() ? rawLogin : annotated, annotations, _ -> true, now)
        .withNewLogin(rawLogin, now)
        .withNewLogin(UserIdentity.passwordLogin(name, SecretData.withoutLineEnd(password)), now);
  }

  /**
   * Reads the history of a login. A tenant can edit the annotations, so no time in them can extend
   * a grace period beyond one day from now.
   *
   * @param isOwn whether a previous login belongs to the user
   */
  public static LoginHistory fromAnnotations(
      String login, Map<String, String> annotations, Predicate<String> isOwn, Instant now) {
    var changedAt = Collections.min(List.of(parseChangedAt(annotations), now));
    var previous =
        new TreeMap<>(GracePeriod.parse(annotations.getOrDefault(Labels.FORMER_LOGINS, "")));
    // Earlier releases stored one previous password in a separate annotation.
    Optional.ofNullable(annotations.get(Labels.FORMER_DIGEST))
        .filter(digest -> !digest.isEmpty())
        .ifPresent(digest -> previous.put("digest:" + digest, changedAt.plus(GracePeriod.LENGTH)));
    previous.keySet().removeIf(isOwn.negate());
    var latest = now.plus(GracePeriod.LENGTH);
    previous.replaceAll((_, end) -> end.isAfter(latest) ? latest : end);
    return new LoginHistory(login, changedAt, previous, subjectSuffix(annotations));
  }

  /** Returns the epoch if the annotation is missing or invalid. */
  public static Instant parseChangedAt(Map<String, String> annotations) {
    return Timestamps.parse(annotations.get(Labels.PASSWORD_CHANGED_AT)).orElse(Instant.EPOCH);
  }

  /** Returns a copy with a new current login. The replaced login stays valid for one day. */
  public LoginHistory withNewLogin(String login, Instant now) {
    if (login.equals(current)) {
      return this;
    }
    var all = new TreeMap<>(previous);
    all.put(current, now.plus(GracePeriod.LENGTH));
    all.remove(login);
    return new LoginHistory(login, now, all, subjectSuffix);
  }

  LoginHistory withoutExpired(Instant now) {
    var unexpired = new TreeMap<>(previous);
    unexpired.values().removeIf(end -> !end.isAfter(now));
    return new LoginHistory(current, changedAt, unexpired, subjectSuffix);
  }

  /** Returns when the last previous login expires; empty if there is none. */
  Optional<Instant> previousValidUntil() {
    return previous.values().stream().max(Instant::compareTo);
  }

  /** Returns the types of the previous logins that differ from the type of the current login. */
  List<UserType> previousTypes() {
    return previous.keySet().stream()
        .map(UserIdentity::typeOf)
        .filter(type -> type != UserIdentity.typeOf(current))
        .distinct()
        .toList();
  }

  /**
   * Returns the identity of the user with all valid logins.
   *
   * @param next a login that ACLs must contain before the Secret switches to it; empty if there is
   *     none
   */
  UserIdentity toIdentity(String name, Optional<String> next, Instant now) {
    var ids = new TreeSet<>(previous.keySet());
    ids.add(current);
    next.ifPresent(ids::add);
    return new UserIdentity(name, current, ids, isSettled(next.isPresent(), now));
  }

  /**
   * Returns whether ACLs may drop the user's logins that this history does not list. They may one
   * day after the last change, and always after a revocation, because a restore can bring back
   * revoked ones.
   */
  private boolean isSettled(boolean isRotating, Instant now) {
    boolean wasRevoked = !subjectSuffix.isEmpty();
    return wasRevoked
        || (!isRotating && previous.isEmpty() && changedAt.plus(GracePeriod.LENGTH).isBefore(now));
  }

  public SortedMap<String, String> toAnnotations() {
    var annotations = new TreeMap<String, String>();
    annotations.put(Labels.LOGIN, current);
    annotations.put(Labels.PASSWORD_CHANGED_AT, changedAt.toString());
    annotations.put(Labels.FORMER_LOGINS, GracePeriod.format(previous));
    if (!subjectSuffix.isEmpty()) {
      annotations.put(Labels.SUBJECT_SUFFIX, subjectSuffix);
    }
    return annotations;
  }
}
