/**
 * The infrastructure that all six controllers share: the Operator SDK, the Kubernetes client,
 * leader election, metrics, events and notifications. No class here depends on a particular
 * controller. Start with {@code loop.ControlLoop}.
 */
package dev.quorate.runtime;
