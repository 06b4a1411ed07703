/** Checks that the voters on which a disruptive action relies can commit a write now. */
package dev.quorate.execute.voters;
