/** What several commands share: options, exit codes, and waiting for a change. */
package dev.quorate.cli.command;
