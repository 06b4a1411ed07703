package dev.quorate.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The response of a DIGEST-MD5 client (RFC 2831, section 2.1.2). Each character of its strings
 * stands for one byte.
 */
final class DigestResponse {
  private static final Pattern DIRECTIVE =
      Pattern.compile("([\\w-]++)=(?:\"([^\"]*+)\"|([^,\\s]*+))");

  private final Map<String, String> directives = new HashMap<>();

  DigestResponse(byte[] response) {
    var directive = DIRECTIVE.matcher(new String(response, ISO_8859_1));
    while (directive.find()) {
      directives.put(
          directive.group(1), directive.group(2) == null ? directive.group(3) : directive.group(2));
    }
  }

  /** Returns whether the client used this password. */
  boolean wasComputedWith(String password) {
    var login =
        new String(
            get("username").getBytes(ISO_8859_1), get("charset").isEmpty() ? ISO_8859_1 : UTF_8);
    var secret = new String(md5(toBytes(login), get("realm"), toBytes(password)), ISO_8859_1);
    var session =
        directives.containsKey("authzid")
            ? md5(secret, get("nonce"), get("cnonce"), get("authzid"))
            : md5(secret, get("nonce"), get("cnonce"));
    var request = md5("AUTHENTICATE", get("digest-uri"));
    var expected = md5(hex(session), get("nonce"), get("nc"), get("cnonce"), "auth", hex(request));
    return MessageDigest.isEqual(
        hex(expected).getBytes(ISO_8859_1), get("response").getBytes(ISO_8859_1));
  }

  private String get(String name) {
    return directives.getOrDefault(name, "");
  }

  /** Clients hash a text as ISO 8859-1 if they can, and otherwise as UTF-8. */
  private static String toBytes(String text) {
    return ISO_8859_1.newEncoder().canEncode(text)
        ? text
        : new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  private static byte[] md5(String... parts) {
    try {
      return MessageDigest.getInstance("MD5").digest(String.join(":", parts).getBytes(ISO_8859_1));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime has no MD5", e);
    }
  }

  private static String hex(byte[] digest) {
    return String.format("%032x", new BigInteger(1, digest));
  }
}
