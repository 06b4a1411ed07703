package dev.quorate.tenant.credential.sasl;

import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;

/** A Sasl user cannot get its login, or not yet. */
public final class LoginRejectedException extends Exception {

  private final transient ConditionValue condition;

  public LoginRejectedException(ConditionValue condition) {
    this.condition = condition;
  }

  public static LoginRejectedException invalidSpec(String message) {
    return new LoginRejectedException(ConditionValue.invalidSpec(message));
  }

  public static LoginRejectedException invalidCredentials(String message) {
    return new LoginRejectedException(ConditionValue.ofFalse(Reason.CREDENTIALS_INVALID, message));
  }

  public ConditionValue condition() {
    return condition;
  }
}
