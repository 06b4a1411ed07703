package dev.quorate.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.validation.subject.LoggedIn;
import dev.quorate.validation.subject.OperatorDefaults;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A change of encryption that would lock users out is refused, and the ensemble stays as it is. */
class LoggedInUsersTest {
  private static final String STORAGE = "storage: {data: {size: 1Gi}}\n";
  private static final LoggedIn CERTIFICATES =
      new LoggedIn(new TreeSet<>(List.of("shop/a", "shop/b", "shop/c", "shop/d")), new TreeSet<>());
  private static final LoggedIn PASSWORDS =
      new LoggedIn(new TreeSet<>(), new TreeSet<>(List.of("shop/orders")));

  private static List<String> refusals(String spec, LoggedIn users) {
    var validated =
        Checking.VALIDATOR.validate(
            Checking.cluster(STORAGE + spec),
            new Circumstances(
                OperatorDefaults.shipped(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                users,
                Optional.empty()));
    return validated instanceof Validated.Refused refused
        ? refused.refusals().stream().map(Object::toString).toList()
        : List.of();
  }

  @Test
  void tlsStaysAsLongAsSomebodyHasACertificate() {
    assertThat(refusals("", CERTIFICATES))
        .singleElement()
        .asString()
        .contains("spec.tls")
        .contains("shop/a, shop/b, shop/c and 1 more");
    assertThat(refusals("tls: {clients: Accepted}", CERTIFICATES)).isEmpty();
  }

  @Test
  void passwordsAreTakenAsLongAsSomebodyHasOne() {
    assertThat(refusals("tls: {clients: Required}", PASSWORDS))
        .singleElement()
        .asString()
        .contains("spec.tls.clients")
        .contains("shop/orders");
    assertThat(refusals("tls: {clients: Accepted}", PASSWORDS)).isEmpty();
    assertThat(refusals("", PASSWORDS)).isEmpty();
  }

  @Test
  void usersThatCannotBeListedBlockBothChanges() {
    var unknown = new LoggedIn(new TreeSet<>(), new TreeSet<>(), Optional.of("no permission"));

    assertThat(refusals("", unknown))
        .singleElement()
        .asString()
        .contains("spec.tls,", "no permission", "RBAC");
    assertThat(refusals("\ntls: {clients: Required}", unknown))
        .singleElement()
        .asString()
        .contains("spec.tls.clients", "no permission");
  }
}
