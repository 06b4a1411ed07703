package dev.quorate.model.quorum;

import java.net.Inet6Address;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates, normalizes and formats DNS names and IP addresses that users enter. */
public final class HostName {
  private static final Pattern DNS_NAME =
      Pattern.compile(
          "(\\*\\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)*[a-z]([-a-z0-9]{0,61}[a-z0-9])?");
  private static final Pattern IPV4_ADDRESS =
      Pattern.compile("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}");
  private static final int MAX_LENGTH = 253;

  private HostName() {}

  /**
   * Returns the canonical form for comparisons, or empty if the text is neither a DNS name nor an
   * IP address.
   */
  public static Optional<String> normalize(String text) {
    var host = text.strip().toLowerCase(Locale.ROOT);
    if (host.contains(":")) {
      return parseIpv6(host).map(Inet6Address::getHostAddress);
    }
    return Optional.of(host)
        .filter(h -> h.length() <= MAX_LENGTH)
        .filter(h -> isIpAddress(h) || DNS_NAME.matcher(h).matches());
  }

  /** Returns whether the host is an IPv4 or IPv6 address. */
  public static boolean isIpAddress(String host) {
    return IPV4_ADDRESS.matcher(host).matches() || parseIpv6(host).isPresent();
  }

  private static Optional<Inet6Address> parseIpv6(String host) {
    try {
      return host.contains(":") && !host.contains("%")
          ? Optional.of((Inet6Address) Inet6Address.ofLiteral(host))
          : Optional.empty();
    } catch (IllegalArgumentException | ClassCastException _) {
      return Optional.empty();
    }
  }

  /** Formats {@code host:port}, with brackets around an IPv6 address. */
  public static String withPort(String host, int port) {
    return bracketIfIpv6(host) + ":" + port;
  }

  static String bracketIfIpv6(String host) {
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }
}
