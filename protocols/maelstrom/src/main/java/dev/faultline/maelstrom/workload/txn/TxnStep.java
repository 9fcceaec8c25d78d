package dev.faultline.maelstrom.workload.txn;

import dev.faultline.values.AsText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One of Maelstrom's micro-operations.
 *
 * @param function {@link #READ}, {@link #WRITE} or {@link #APPEND}
 * @param value what is written; empty for a read
 */
@AsText(
    what = "a step such as 'r 1', 'w 1 5' or 'append 1 5', with an integer key and value",
    pattern = TxnStep.SYNTAX)
public record TxnStep(String function, long key, Optional<Long> value) {
  static final String READ = "r";
  static final String WRITE = "w";
  static final String APPEND = "append";
  static final String SYNTAX = "^(r +-?[0-9]{1,18}|(w|append) +-?[0-9]{1,18} +-?[0-9]{1,18})$";

  private static final Pattern PATTERN = Pattern.compile(SYNTAX);

  static TxnStep read(long key) {
    return new TxnStep(READ, key, Optional.empty());
  }

  static TxnStep write(String function, long key, long value) {
    return new TxnStep(function, key, Optional.of(value));
  }

  public static TxnStep parse(String text) {
    if (!PATTERN.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "expected a step such as 'r 1', 'w 1 5' or 'append 1 5', with an integer key and value, got '"
              + text
              + "'");
    }
    String[] words = text.split(" +", -1);
    long key = Long.parseLong(words[1]);
    return words[0].equals(READ) ? read(key) : write(words[0], key, Long.parseLong(words[2]));
  }

  /** Returns a copy of a transaction's steps, which must be reads or use this function. */
  static List<TxnStep> validated(List<TxnStep> steps, String writeFunction) {
    if (steps.isEmpty()) {
      throw new IllegalArgumentException("steps: expected at least one step");
    }
    for (TxnStep step : steps) {
      if (!step.isRead() && !step.function.equals(writeFunction)) {
        throw new IllegalArgumentException(
            "steps: expected 'r' or '" + writeFunction + "' in this workload, got '" + step + "'");
      }
    }
    return List.copyOf(steps);
  }

  boolean isRead() {
    return value.isEmpty();
  }

  @Override
  public String toString() {
    return function + " " + key + (isRead() ? "" : " " + value.orElseThrow());
  }
}
