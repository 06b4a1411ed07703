/**
 * Builds the ZookeeperCluster that takes over a source. Start with {@link AdoptionManifest}. The
 * {@code CarryOver} classes convert each setting of the source, or list it as not carried over.
 */
package dev.quorate.cli.adopt.manifest;
