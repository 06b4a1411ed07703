package dev.quorate.model.job;

/** The parameters that the operator passes as JSON to the pod that checks a schedule's storage. */
public record StorageCheckTask(StorageLocation place) {}
