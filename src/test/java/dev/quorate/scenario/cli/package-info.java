/** The CLI against a running ensemble. */
package dev.quorate.scenario.cli;
