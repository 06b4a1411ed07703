/**
 * Checks, with the user's permissions, whether an existing ensemble can be taken over. Start with
 * {@link AdoptionCheck}. The package {@code source} reads the ensemble, {@code manifest} converts
 * its settings, and {@code steps} has the commands that change something.
 *
 * <ul>
 *   <li>{@link AdoptionBlockers} and {@link SecurityBlockers} list what must change first.
 *   <li>{@link SelectorReview} and {@link NetworkPolicyReview} evaluate Services, monitors and
 *       NetworkPolicies against the members.
 *   <li>{@link SourceNameRedirector} redirects the source's DNS names to the new members.
 * </ul>
 */
package dev.quorate.cli.adopt;
