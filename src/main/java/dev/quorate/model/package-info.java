/**
 * The value types that all other packages share: the validated spec in {@code spec}, the members
 * and their configuration in {@code quorum}, names and labels in {@code kubernetes}, and the
 * settings of backup and restore pods in {@code job}. This package has {@link Reason} (why the
 * operator acts or waits), logins, and text formats. No class here or below performs I/O, reads a
 * clock or logs.
 */
package dev.quorate.model;
