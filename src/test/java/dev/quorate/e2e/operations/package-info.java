/** Planned changes of a running ensemble, and the safeguards against mistakes. */
package dev.quorate.e2e.operations;
