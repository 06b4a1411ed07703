package dev.quorate.cli.command;

import dev.quorate.cli.cluster.CommandContext;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Builds default names for the local files that commands write. */
public final class DefaultFileName {
  private static final DateTimeFormatter TIMESTAMP_FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private DefaultFileName() {}

  /** Returns a file name made of the namespace, the cluster name and the current time. */
  public static Path of(String namespace, String cluster, String suffix, CommandContext context) {
    return of(namespace + "-" + cluster, suffix, context);
  }

  /** Returns a file name made of the prefix and the current time. */
  public static Path of(String prefix, String suffix, CommandContext context) {
    return Path.of(prefix + "-" + TIMESTAMP_FORMAT.format(context.clock().instant()) + suffix);
  }
}
