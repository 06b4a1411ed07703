/** Failures of members, nodes, volumes and DNS, and the alerts that they raise. */
package dev.quorate.e2e.failure;
