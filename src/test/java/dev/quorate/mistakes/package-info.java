/**
 * Makes one mistake in every spec field, corrects it, and checks that no data is lost and that the
 * correction works. Start with {@code src/test/resources/mistakes/table.yaml}, which lists the
 * mistakes, and with {@code Procedure}, which has the steps of each check. {@code MistakesIT} runs
 * them on the local cluster with real servers.
 */
package dev.quorate.mistakes;
