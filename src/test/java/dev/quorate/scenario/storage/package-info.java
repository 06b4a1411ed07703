/** Full, wiped, retained and expanded volumes. */
package dev.quorate.scenario.storage;
