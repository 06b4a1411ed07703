/**
 * The names, labels, keys and conditions of Kubernetes objects. Start with {@link ResourceNames}
 * and {@link Labels}.
 */
package dev.quorate.model.kubernetes;
