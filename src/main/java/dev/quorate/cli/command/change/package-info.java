/** The commands that preview, request or wait for a change. Start with {@link RestartCommand}. */
package dev.quorate.cli.command.change;
