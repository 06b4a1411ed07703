/**
 * Asks the API server whether it would admit the pod that replaces a member's pod. See {@link
 * PodDryRun}.
 */
package dev.quorate.ensemble.execute.admission;
