package dev.quorate.cli.text;

import java.io.PrintWriter;
import java.util.List;

/** Prints the progress of a command that polls, without repeating an unchanged line. */
public final class ProgressPrinter {
  private final PrintWriter out;
  private String lastPrinted = "";

  public ProgressPrinter(PrintWriter out) {
    this.out = out;
  }

  public void print(String line) {
    if (!line.equals(lastPrinted)) {
      lastPrinted = line;
      Lines.print(out, List.of(line));
    }
  }
}
