package dev.quorate.backup.storage;

import dev.quorate.model.ProxySecretKey;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Explains error responses that are not in the format of a storage's API, such as those of a proxy.
 */
public final class ErrorPages {
  public static final int PROXY_LOGIN_REQUIRED = 407;

  /** Enough to get past the markup at the start of a proxy's error page. */
  private static final int MAX_BODY_BYTES = 1 << 14;

  private static final int MAX_EXCERPT_LENGTH = 200;

  private static final Pattern MARKUP =
      Pattern.compile("(?is)<(title|style|script)\\b.*?</\\1\\s*>|<[^>]*>|[\\s\\p{Cntrl}]+");

  private ErrorPages() {}

  /** Returns the start of the page's text. */
  public static String excerpt(byte[] bytes) {
    var body = new String(bytes, 0, Math.min(bytes.length, MAX_BODY_BYTES), StandardCharsets.UTF_8);
    var text = MARKUP.matcher(body).replaceAll(" ").replaceAll(" +", " ").strip();
    return text.length() <= MAX_EXCERPT_LENGTH ? text : text.substring(0, MAX_EXCERPT_LENGTH) + "…";
  }

  public static String proxyRemedy(int status) {
    return status == PROXY_LOGIN_REQUIRED
        ? "put a login that the proxy accepts into %s and %s of %s"
            .formatted(
                ProxySecretKey.USERNAME.key(), ProxySecretKey.PASSWORD.key(), HttpProxy.SECRET)
        : "check in the proxy's log that it allows this request, and can reach its host and port";
  }
}
