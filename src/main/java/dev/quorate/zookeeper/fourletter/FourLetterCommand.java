package dev.quorate.zookeeper.fourletter;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The four-letter word commands that Quorate's members always allow; {@code spec.config} can allow
 * more. These commands are cheap, and disclose nothing about clients.
 */
public enum FourLetterCommand {
  SRVR,
  MNTR,
  CONF,
  RUOK,
  ISRO,
  HASH;

  /** Returns the command as it is sent. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  byte[] bytes() {
    return text().getBytes(StandardCharsets.US_ASCII);
  }
}
