package dev.quorate.zookeeper.fourletter;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parsed response to {@code hash}: digests of the whole database, recorded every 128
 * transactions. Members with different digests for the same zxid have diverged. A server that has
 * no digest yet closes the connection without a response.
 *
 * @param digests by zxid
 */
public record HashReport(SortedMap<Long, Long> digests) {

  public HashReport {
    digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
  }

  /** Parses a response to {@code hash}. */
  public static ParsedResponse<HashReport> read(FourLetterResponse response) {
    return ParsedResponse.of(response, HashReport::parse);
  }

  private static HashReport parse(String text) throws ResponseParseException {
    SortedMap<Long, Long> digests = new TreeMap<>(Long::compareUnsigned);
    for (Map.Entry<String, String> field : ResponseFields.parse(text, ": ").values().entrySet()) {
      digests.put(
          ResponseFields.parseHex("zxid", field.getKey()),
          ResponseFields.parseLong("digest", field.getValue()));
    }
    return new HashReport(digests);
  }
}
