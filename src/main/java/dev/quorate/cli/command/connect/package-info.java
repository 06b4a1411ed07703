/** The commands that give access to the znodes. Start with {@link ShellCommand}. */
package dev.quorate.cli.command.connect;
