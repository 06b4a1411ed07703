/**
 * The commands that take over an ensemble: {@link Preparation}, {@link Start}, {@link Cutover},
 * {@link InPlaceRollback} and {@link Finish}. They run with the user's permissions, because the
 * operator never changes a source. Each derives its next step from the live objects, so it can be
 * repeated after an interruption. {@link Steps} provides the dry run, the progress and the timeout.
 */
package dev.quorate.cli.adopt.steps;
