package dev.quorate.ensemble.observe;

import dev.quorate.model.kubernetes.ResourceNames;
import java.util.List;
import java.util.Optional;

/**
 * The superuser passwords that a reconciliation has read. They are no part of the observed state,
 * which may be logged.
 *
 * @param current empty if the superuser Secret is missing or incomplete
 * @param saved the previous passwords in the operator's Secret, the oldest first
 * @param isRotationComplete whether every pod is known to have the current password
 */
public record SuperuserPasswords(
    ResourceNames names, Optional<String> current, List<String> saved, boolean isRotationComplete) {
  public SuperuserPasswords {
    saved = List.copyOf(saved);
  }

  @Override
  public String toString() {
    return "SuperuserPasswords[…]";
  }
}
