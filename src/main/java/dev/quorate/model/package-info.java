/**
 * The value types that all other packages share. Start with {@link Ensemble} (the validated spec),
 * {@link QuorumConfig} (ZooKeeper's dynamic configuration) and {@link Reason} (why the operator
 * acts or waits). No class here performs I/O, reads a clock or logs.
 */
package dev.quorate.model;

import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.spec.Ensemble;
