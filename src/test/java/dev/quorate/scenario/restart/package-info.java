/** Rolling restarts, and the settings and versions that cause them. */
package dev.quorate.scenario.restart;
