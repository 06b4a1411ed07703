/** The commands that back up, restore and recover data. Start with {@link RestoreCommand}. */
package dev.quorate.cli.command.backup;
