/**
 * Makes one mistake in every spec field, corrects it, and checks that no data is lost and that the
 * correction works. Start with {@code src/test/resources/mistakes/table.yaml}, which lists the
 * mistakes, and with {@code Procedure}, which has the steps of each check. {@code MistakesIT} runs
 * them on the local cluster with real servers.
 *
 * <p>{@code edits.yaml} lists correct edits. {@code EditsIT} makes and reverts them in every {@code
 * State} of an ensemble, with the steps in {@code EditChecks}.
 */
package dev.quorate.mistakes;
