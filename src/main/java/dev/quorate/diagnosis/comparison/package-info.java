/** Whether the members have the same data: {@code DataComparison} follows them over samples. */
package dev.quorate.diagnosis.comparison;
