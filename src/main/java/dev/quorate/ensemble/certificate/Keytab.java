package dev.quorate.ensemble.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys of a Kerberos keytab file, in the format of MIT Kerberos and Active Directory (version
 * 0x0502).
 */
record Keytab(List<Keytab.Entry> entries) {
  private static final short VERSION = 0x0502;

  /** The AES encryption types. Java rejects the older ones by default. */
  private static final Map<Integer, String> SUPPORTED_TYPES =
      Map.of(
          17, "aes128-cts-hmac-sha1-96",
          18, "aes256-cts-hmac-sha1-96",
          19, "aes128-cts-hmac-sha256-128",
          20, "aes256-cts-hmac-sha384-192");

  /**
   * One key.
   *
   * @param time seconds since 1970; Kerberos does not use it
   * @param key the key as Base64
   */
  record Entry(String principal, long time, long version, int type, String key) {
    boolean isSupported() {
      return SUPPORTED_TYPES.containsKey(type);
    }

    String typeName() {
      return SUPPORTED_TYPES.getOrDefault(type, Integer.toString(type));
    }

    Entry withTime(long newTime) {
      return new Entry(principal, newTime, version, type, key);
    }

    @Override
    public String toString() {
      return principal + " kvno " + version;
    }
  }

  /** Returns empty if the bytes are not a keytab. */
  static Optional<Keytab> parse(byte[] bytes) {
    var file = ByteBuffer.wrap(bytes);
    var entries = new ArrayList<Entry>();
    try {
      if (file.getShort() != VERSION) {
        return Optional.empty();
      }
      while (file.hasRemaining()) {
        int size = file.getInt();
        var entry = file.slice(file.position(), Math.abs(size));
        file.position(file.position() + entry.capacity());
        // A negative size marks the space of a removed entry.
        if (size > 0) {
          entries.add(readEntry(entry));
        }
      }
      return Optional.of(new Keytab(entries));
    } catch (BufferUnderflowException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  private static Entry readEntry(ByteBuffer entry) {
    int count = entry.getShort();
    var realm = new String(readCounted(entry), UTF_8);
    var parts = new ArrayList<String>();
    for (int i = 0; i < count; i++) {
      parts.add(new String(readCounted(entry), UTF_8));
    }
    entry.getInt(); // the name type
    long time = Integer.toUnsignedLong(entry.getInt());
    long shortVersion = Byte.toUnsignedLong(entry.get());
    int type = entry.getShort();
    var key = Base64.getEncoder().encodeToString(readCounted(entry));
    long version = entry.remaining() >= Integer.BYTES ? Integer.toUnsignedLong(entry.getInt()) : 0;
    return new Entry(
        String.join("/", parts) + "@" + realm,
        time,
        version == 0 ? shortVersion : version,
        type,
        key);
  }

  private static byte[] readCounted(ByteBuffer entry) {
    var bytes = new byte[Short.toUnsignedInt(entry.getShort())];
    entry.get(bytes);
    return bytes;
  }

  byte[] toBytes() {
    var file = new ByteArrayOutputStream();
    file.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort(VERSION).array());
    entries.forEach(entry -> file.writeBytes(toBytes(entry)));
    return file.toByteArray();
  }

  private static byte[] toBytes(Entry entry) {
    int at = entry.principal().lastIndexOf('@');
    var parts = entry.principal().substring(0, at).split("/", -1);
    var key = Base64.getDecoder().decode(entry.key());
    var bytes =
        ByteBuffer.allocate(
            entry.principal().getBytes(UTF_8).length + 2 * parts.length + key.length + 32);
    bytes.putInt(0).putShort((short) parts.length);
    putCounted(bytes, entry.principal().substring(at + 1).getBytes(UTF_8));
    Stream.of(parts).forEach(part -> putCounted(bytes, part.getBytes(UTF_8)));
    bytes
        .putInt(1)
        .putInt((int) entry.time())
        .put((byte) entry.version())
        .putShort((short) entry.type());
    putCounted(bytes, key);
    bytes.putInt((int) entry.version());
    return Arrays.copyOf(
        bytes.putInt(0, bytes.position() - Integer.BYTES).array(), bytes.position());
  }

  private static void putCounted(ByteBuffer bytes, byte[] value) {
    bytes.putShort((short) value.length).put(value);
  }
}
