package dev.quorate.backup.format;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Receives the snapshot, transaction log and epoch files that a member streams for a backup. The
 * stream is gzipped. Each file consists of a header line with its size and name, followed by its
 * bytes; the line {@code 0 end} terminates the stream.
 */
public final class MemberFileReceiver {
  private static final Pattern HEADER =
      Pattern.compile(
          "(\\d{1,15}) ((?:snapshot|log)\\.[0-9a-f]{1,16}(?:\\.(?:gz|snappy))?|currentEpoch|end)");

  private static final int MAX_HEADER_LENGTH = 64;

  private MemberFileReceiver() {}

  /**
   * Writes the files to {@code version-2} in the directory.
   *
   * @throws IOException if the stream is incomplete or invalid
   */
  public static void receive(InputStream stream, Path directory) throws IOException {
    var files = Files.createDirectories(directory.resolve("version-2"));
    var in = new DataInputStream(new GZIPInputStream(stream));
    while (true) {
      var line = readLine(in);
      var parts = HEADER.matcher(line);
      if (!parts.matches()) {
        throw new IOException("expected a file header from the member, but received: " + line);
      }
      if (parts.group(2).equals("end")) {
        return;
      }
      try (var out = Files.newOutputStream(files.resolve(parts.group(2)))) {
        long remaining = Long.parseLong(parts.group(1));
        byte[] buffer = new byte[1 << 16];
        while (remaining > 0) {
          int read = in.read(buffer, 0, (int) Math.min(buffer.length, remaining));
          if (read < 0) {
            throw new EOFException(
                "the connection to the member closed during the transfer of " + parts.group(2));
          }
          out.write(buffer, 0, read);
          remaining -= read;
        }
      }
    }
  }

  private static String readLine(InputStream in) throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.length() > MAX_HEADER_LENGTH) {
        throw new EOFException(
            "the connection to the member closed before all files were transferred");
      }
      line.append((char) next);
    }
    return line.toString();
  }
}
