/** Takes over the ensembles of other operators and charts. */
package dev.quorate.e2e.migration;
