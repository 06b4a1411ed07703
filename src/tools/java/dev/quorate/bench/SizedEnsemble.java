package dev.quorate.bench;

import java.util.List;

/**
 * An ensemble of three members on a real cluster, on which {@link DataSizeBench} runs operations.
 * Each operation returns when the ensemble is healthy again.
 */
interface SizedEnsemble {
  /** Returns the name, which is also the prefix of the pod names. */
  String name();

  /** Creates the ensemble with the memory limit and the {@code initLimit} of each member. */
  void create(int memoryMebibytes, int initLimit);

  /** Returns a fixed IP address for each of the first three members, ordered by ordinal. */
  List<String> addresses();

  void awaitHealthy();

  void rollingRestart();

  /** Gives a member a new, empty volume. */
  void replace(String pod);

  void scale(int members);

  void delete();
}
