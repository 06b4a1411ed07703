package dev.quorate.model;

import java.time.Duration;

/** Pauses the calling thread. Entry points pass {@code Thread::sleep}, and tests need not wait. */
@FunctionalInterface
public interface Sleeper {
  void sleep(Duration duration) throws InterruptedException;
}
