/** The subcommands of {@code adopt}. Start with {@link AdoptCommand}. */
package dev.quorate.cli.command.adopt;
