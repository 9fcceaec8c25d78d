package dev.faultline.histories;

import dev.faultline.histories.syntax.HistoryEntrySink;
import dev.faultline.histories.syntax.MalformedLineException;

/** Builds a history from the entries of a file. */
interface HistoryBuilder extends HistoryEntrySink {
  /** Returns the history; {@code source} names it in messages. */
  RecordedHistory build(String source);

  /** Runs a step, and adds the line to the problem that it reports. */
  static void atLine(long line, Runnable step) {
    try {
      step.run();
    } catch (MalformedLineException e) {
      throw e;
    } catch (IllegalArgumentException | ArithmeticException e) {
      MalformedLineException located =
          new MalformedLineException(line, String.valueOf(e.getMessage()));
      located.initCause(e);
      throw located;
    }
  }
}
