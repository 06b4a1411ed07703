/**
 * Switches SASL on and off, and retires the credentials of an adopted ensemble, without locking out
 * a client or a member. Start with {@link dev.quorate.ensemble.planner.auth.NextAuthStage}.
 */
package dev.quorate.ensemble.planner.auth;
