/**
 * Reads an ensemble that runs without Quorate. Start with {@link SourceEnsembleReader}. The
 * settings come from the {@link ServerProcess}, or else from the pod template ({@link
 * StatefulSetSettings}). Only this package knows how each chart and image is configured.
 */
package dev.quorate.cli.adopt.source;
