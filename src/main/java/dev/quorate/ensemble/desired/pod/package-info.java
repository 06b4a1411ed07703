/**
 * Renders the pod templates of members, and the parts that job pods share with them. Start with
 * {@link RevisionedPodTemplate}, which assembles a member's template and computes its revision.
 * {@link HostAliasesTemplate} explains how members find each other (decision 33).
 */
package dev.quorate.ensemble.desired.pod;
