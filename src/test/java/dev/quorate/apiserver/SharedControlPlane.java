package dev.quorate.apiserver;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * One control plane for all tests of a run that tolerate each other's objects. It starts for the
 * first such test and stops after the last.
 */
public final class SharedControlPlane {
  /** The JUnit resource lock of those tests. They install different versions of the same CRDs. */
  public static final String LOCK = "shared control plane";

  private SharedControlPlane() {}

  /** Returns the control plane of this run, and starts it if necessary. */
  public static ControlPlane of(ExtensionContext context) {
    return context
        .getRoot()
        .getStore(Namespace.create(SharedControlPlane.class))
        .computeIfAbsent("shared", key -> ControlPlane.start(), ControlPlane.class);
  }
}
