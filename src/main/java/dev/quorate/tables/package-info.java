/**
 * Reads the tables that validation needs from the classpath, for the operator and the CLI.
 * Validation itself does no I/O.
 */
package dev.quorate.tables;
