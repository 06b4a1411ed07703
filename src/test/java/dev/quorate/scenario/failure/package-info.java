/** Failures of members and of the operator. */
package dev.quorate.scenario.failure;
