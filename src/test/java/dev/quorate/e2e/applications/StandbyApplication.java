package dev.quorate.e2e.applications;

import java.io.IOException;
import java.util.List;

/**
 * An application with the instances 1 and 2, which elect the active one through ZooKeeper. Its
 * client submits numbered pieces of work, and appends the number of each completed piece to the
 * file {@code acknowledged}.
 */
interface StandbyApplication {
  /** Starts both instances and the client. */
  void start() throws IOException;

  /** Returns whether the instance reports that it is active. */
  boolean isActive(int instance) throws IOException;

  /** Returns whether the instance is ready to take over. */
  boolean isStandby(int instance) throws IOException;

  /** Returns how often an instance has become active. */
  long activations() throws IOException;

  /** Asserts that the application has not restarted or reassigned its work. */
  void assertUndisturbed() throws IOException;

  void kill(int instance) throws IOException;

  /** Reads the numbers of the completed pieces of work from the application's results. */
  List<String> storedWork() throws IOException;
}
