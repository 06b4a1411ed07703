/** The commands that show or measure the state of an ensemble. Start with {@link StatusCommand}. */
package dev.quorate.cli.command.inspect;
