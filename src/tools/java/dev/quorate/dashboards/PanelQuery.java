package dev.quorate.dashboards;

/**
 * One Prometheus query of a panel, and helpers that build common PromQL expressions.
 *
 * @param name the legend of its series, with labels in double braces; in a table, the column name
 */
record PanelQuery(String expression, String name, PanelUnit panelUnit) {

  /** Grafana's variable for the range that {@code rate} needs. */
  static final String RATE_INTERVAL = "$__rate_interval";

  /**
   * Returns the increase of a counter. A series that has just appeared counts with its whole value,
   * because it was never scraped at 0. One that returns after failed scrapes does not.
   */
  static String increase(String by, String counter, String window) {
    return "sum by (%s) ((%s unless last_over_time(%s[1d] offset %s)) or increase(%s[%s]))"
        .formatted(by, counter, counter, window, counter, window);
  }

  /**
   * Returns the recent average of a summary: the rate of its sum divided by the rate of its count.
   */
  static String average(String summary, String selector) {
    return "rate(%s_sum{%s}[%s]) / (rate(%s_count{%s}[%s]) > 0)"
        .formatted(summary, selector, RATE_INTERVAL, summary, selector, RATE_INTERVAL);
  }
}
