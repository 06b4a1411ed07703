/**
 * Benchmarks, each of which prints a table and makes no assertions about timing. They are not part
 * of the build. The commands are in docs/development/README.md. Start reading at {@link
 * Benchmarks}.
 */
package dev.quorate.bench;
