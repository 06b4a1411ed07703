/** The validated spec of an ensemble, with all defaults filled in. Start with {@link Ensemble}. */
package dev.quorate.model.spec;
