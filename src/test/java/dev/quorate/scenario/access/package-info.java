/** Users, znodes, SASL and the superuser. */
package dev.quorate.scenario.access;
