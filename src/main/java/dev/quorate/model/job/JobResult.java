package dev.quorate.model.job;

/** A record that a pod reports as JSON in its termination message. */
public interface JobResult {}
