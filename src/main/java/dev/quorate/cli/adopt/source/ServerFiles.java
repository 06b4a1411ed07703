package dev.quorate.cli.adopt.source;

import java.io.IOException;

/** The files in the container of a source server. */
@FunctionalInterface
interface ServerFiles {
  /** Reads a file. A relative path starts at the server's working directory. */
  byte[] read(String path) throws IOException;
}
