package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * What the fields of cron may be, each with a message of its own. Whatever a CronJob takes passes,
 * so this is looser than cron where cron is odd; names such as {@code @daily} are no fields.
 */
final class CronSchema {
  private static final String FIVE_FIELDS = "^\\s*\\S+(\\s+\\S+){4}\\s*$";

  /**
   * A field of cron.
   *
   * @param value as a regular expression; what stands between values is not looked at closely
   */
  private record Field(String name, String value, String range) {
    String text() {
      return "(\\b0*(%s)\\b|/[+]?\\d+|[*?,+-])+".formatted(value);
    }
  }

  private static final List<Field> FIELDS =
      List.of(
          new Field("minute", "[0-5]?\\d", "0 to 59"),
          new Field("hour", "1?\\d|2[0-3]", "0 to 23"),
          new Field("day of the month", "[1-9]|[12]\\d|3[01]", "1 to 31"),
          new Field(
              "month",
              "[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec",
              "1 to 12 or JAN to DEC"),
          new Field(
              "day of the week", "[0-7]|sun|mon|tue|wed|thu|fri|sat", "0 to 7 or SUN to SAT"));

  private CronSchema() {}

  static void apply(ObjectNode schedule) {
    for (int i = 0; i < FIELDS.size(); i++) {
      var field = FIELDS.get(i);
      schedule
          .withArray("x-kubernetes-validations")
          .addObject()
          .put(
              "rule",
              "oldSelf.hasValue() && self == oldSelf.value() || !self.matches(r'%s') || self.matches(r'(?i)^\\s*(\\S+\\s+){%d}%s(\\s|$)')"
                  .formatted(FIVE_FIELDS, i, field.text()))
          .put(
              "message",
              "schedule: the %s is not %s; write for example 0 1 * * * for every night at one"
                  .formatted(field.name(), field.range()))
          .put("optionalOldSelf", true);
    }
  }
}
