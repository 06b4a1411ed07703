/**
 * Tests that no problem blocks the change that the manual prescribes for it. Start with {@link
 * dev.quorate.ensemble.planner.cure.CureTable}.
 */
package dev.quorate.ensemble.planner.cure;
