package dev.faultline.cli.watch;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Collects what a command prints, and discards it once the command is cancelled or over. */
final class Transcript {
  private static final Pattern COLOUR_OR_PROGRESS =
      Pattern.compile("(?m)\u001b\\[[0-9;]*m|^faultline: progress: .*\\R");

  private final StringBuilder text = new StringBuilder();
  private final BooleanSupplier cancelled;

  Transcript(BooleanSupplier cancelled) {
    this.cancelled = cancelled;
  }

  /** Returns a writer to this transcript and to a stream. */
  PrintWriter copying(PrintWriter stream) {
    return new PrintWriter(
        new Writer() {
          @Override
          public void write(char[] characters, int from, int length) {
            if (!cancelled.getAsBoolean()) {
              add(characters, from, length);
              stream.write(characters, from, length);
            }
          }

          @Override
          public void flush() {
            stream.flush();
          }

          @Override
          public void close() {
            flush();
          }
        });
  }

  private synchronized void add(char[] characters, int from, int length) {
    text.append(characters, from, length);
  }

  /** Returns the text without its colours and its lines of progress. */
  synchronized String text() {
    return COLOUR_OR_PROGRESS.matcher(text).replaceAll("");
  }
}
