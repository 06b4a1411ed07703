/** Scaling, observers, adoption and changes of the membership from outside. */
package dev.quorate.scenario.membership;
