package dev.quorate.cli.text;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Escapes control characters in untrusted text before it is printed. Otherwise the text could make
 * the terminal hide a line or type one. Only the CLI's own escape sequences reach the terminal; all
 * others are printed as Unicode escapes, which are also valid in JSON.
 */
public final class TerminalSanitizer {
  /** A random marker for the CLI's own escape sequences. Untrusted text cannot guess it. */
  private static final String TRUSTED_ESCAPE = "\u001b" + UUID.randomUUID();

  /**
   * Characters that reorder or hide text. The joiners that some scripts need are not among them.
   */
  private static final String FORMAT_CHARACTERS =
      "[\\x{61c}\\x{200b}\\x{200e}\\x{200f}\\x{2028}-\\x{202e}\\x{2060}-\\x{206f}\\x{feff}]";

  private static final Pattern CONTROL_CHARACTERS =
      Pattern.compile(TRUSTED_ESCAPE + "|\r(?!\n)|[\\p{Cc}&&[^\r\n\t]]|" + FORMAT_CHARACTERS);

  private static final Pattern LINE_BREAKS = Pattern.compile("\\s*[\r\n\t]\\s*");

  private TerminalSanitizer() {}

  /**
   * Returns a marked escape sequence, for example for {@code 31m}, which {@link #sanitize} lets
   * through.
   */
  public static String escapeSequence(String code) {
    return TRUSTED_ESCAPE + "[" + code;
  }

  /**
   * Escapes all control characters, except line breaks, tabs and the CLI's own escape sequences.
   */
  public static String sanitize(String text) {
    return CONTROL_CHARACTERS
        .matcher(text)
        .replaceAll(match ->
            match.group().equals(TRUSTED_ESCAPE)
                ? "\u001b"
                : "\\\\u%04x".formatted((int) match.group().charAt(0)));
  }

  /** Sanitizes text and joins it into a single line. */
  static String toSingleLine(String text) {
    return sanitize(LINE_BREAKS.matcher(text).replaceAll(" "));
  }

  /** Wraps a writer so that untrusted text can be written to it. The filter is applied first. */
  public static PrintWriter sanitizingWriter(PrintWriter terminal, UnaryOperator<String> filter) {
    return new PrintWriter(
        new Writer() {
          @Override
          public void write(char[] text, int start, int length) {
            write(new String(text, start, length), 0, length);
          }

          @Override
          public void write(String text, int start, int length) {
            terminal.write(sanitize(filter.apply(text.substring(start, start + length))));
          }

          @Override
          public void flush() throws IOException {
            // A PrintWriter hides its errors. This call flushes it, and reports them.
            if (terminal.checkError()) {
              throw new IOException("the output is closed");
            }
          }

          @Override
          public void close() {
            terminal.close();
          }
        },
        true);
  }

  /**
   * Wraps a stream for libraries that print directly. It relies on each character arriving in a
   * single write.
   */
  public static PrintStream sanitizingStream(PrintStream terminal) {
    var charset = terminal.charset();
    return new PrintStream(
        new OutputStream() {
          @Override
          public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
          }

          @Override
          public void write(byte[] text, int start, int length) throws IOException {
            terminal.write(sanitize(new String(text, start, length, charset)).getBytes(charset));
          }

          @Override
          public void flush() {
            terminal.flush();
          }
        },
        true,
        charset);
  }
}
