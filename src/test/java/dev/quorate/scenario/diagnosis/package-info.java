/** Problems that the operator must diagnose, and its metrics. */
package dev.quorate.scenario.diagnosis;
