package dev.quorate.backup.task;

import dev.quorate.model.job.StorageLocation;

/** The parameters that the operator passes as JSON to the pod that checks a schedule's storage. */
public record StorageCheckTask(StorageLocation place) {}
