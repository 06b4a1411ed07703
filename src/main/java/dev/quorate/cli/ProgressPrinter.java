package dev.quorate.cli;

import dev.quorate.cli.text.Lines;
import java.io.PrintWriter;
import java.util.List;

/** Prints the progress of a command that polls, without repeating an unchanged line. */
final class ProgressPrinter {
  private final PrintWriter out;
  private String lastPrinted = "";

  ProgressPrinter(PrintWriter out) {
    this.out = out;
  }

  void print(String line) {
    if (!line.equals(lastPrinted)) {
      lastPrinted = line;
      Lines.print(out, List.of(line));
    }
  }
}
