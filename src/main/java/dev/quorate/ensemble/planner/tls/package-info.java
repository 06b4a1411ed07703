/**
 * The planner's TLS decisions: how TLS is enabled in stages, which certificates are issued, and
 * when plaintext is rejected. Start with {@link NextTlsStage}.
 *
 * <ul>
 *   <li>{@link NextTlsStage}: the protocols that members use after their next restart (decision
 *       35).
 *   <li>{@link NextClientTls}: whether they then accept TLS from clients.
 *   <li>{@link CertificateState}: which certificate is served to clients, and when it is replaced.
 *   <li>{@link CertificateState#isCaRotationStepDue}: the steps of a CA rotation (decision 36).
 * </ul>
 */
package dev.quorate.ensemble.planner.tls;
