package dev.quorate.zookeeper.fourletter;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Parses the {@code name<separator>value} lines of a four-letter word response. It rejects
 * duplicate names and truncated responses.
 */
record ResponseFields(Map<String, String> values) {

  /** Every line must be a field, and the last line must end with a line break. */
  static ResponseFields parse(String text, String separator) throws ResponseParseException {
    return parse(text, separator, _ -> true);
  }

  /**
   * Rejects duplicates only for names that must be unique. For other names, the first value is
   * used.
   */
  static ResponseFields parse(String text, String separator, Predicate<String> mustBeUnique)
      throws ResponseParseException {
    if (text.isEmpty()) {
      throw new ResponseParseException("the response is empty");
    }
    if (!text.endsWith("\n")) {
      throw ResponseParseException.quoting("the response is truncated", lastLine(text));
    }
    Map<String, String> values = new LinkedHashMap<>();
    int end;
    for (int start = 0; start < text.length(); start = end + 1) {
      end = text.indexOf('\n', start);
      int separatorIndex = text.indexOf(separator, start, end);
      if (separatorIndex <= start) {
        throw ResponseParseException.quoting("invalid line", text.substring(start, end));
      }
      var name = text.substring(start, separatorIndex);
      var value = text.substring(separatorIndex + separator.length(), end);
      if (values.putIfAbsent(name, value) != null && mustBeUnique.test(name)) {
        throw ResponseParseException.quoting("a field appears twice", name);
      }
    }
    return new ResponseFields(Collections.unmodifiableMap(values));
  }

  private static String lastLine(String text) {
    return text.substring(text.lastIndexOf('\n') + 1);
  }

  String getString(String name) throws ResponseParseException {
    var value = values.get(name);
    if (value == null) {
      throw new ResponseParseException("the response has no field '" + name + "'");
    }
    return value;
  }

  long getLong(String name) throws ResponseParseException {
    return parseLong(name, getString(name));
  }

  int getInt(String name) throws ResponseParseException {
    long number = getLong(name);
    if (number != (int) number) {
      throw ResponseParseException.quoting(name + " is out of range", Long.toString(number));
    }
    return (int) number;
  }

  static long parseLong(String name, String value) throws ResponseParseException {
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw ResponseParseException.quoting(name + " is not a number", value);
    }
  }

  static double parseDouble(String name, String value) throws ResponseParseException {
    try {
      double number = Double.parseDouble(value);
      if (Double.isFinite(number)) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below, like an infinite value.
    }
    throw ResponseParseException.quoting(name + " is not a number", value);
  }

  static long parseHex(String name, String value) throws ResponseParseException {
    try {
      return Long.parseUnsignedLong(value, 16);
    } catch (NumberFormatException e) {
      throw ResponseParseException.quoting(name + " is not a hexadecimal number", value);
    }
  }
}
