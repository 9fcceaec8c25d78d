package dev.faultline.values;

import java.util.List;
import java.util.Optional;

/** Thrown when a value is not one of the accepted words. The caller can suggest the closest one. */
public final class UnknownWordException extends IllegalArgumentException {
  private final String word;
  private final List<String> known;
  private final String advice;

  /** Creates the exception for the setting at path {@code where}; {@code known} is not empty. */
  public UnknownWordException(String where, String word, List<String> known) {
    this(where, word, known, "");
  }

  /** Creates the exception with advice to show if no accepted word is similar to the given one. */
  public UnknownWordException(String where, String word, List<String> known, String advice) {
    super(where + ": expected " + joinWithOr(known) + ", got '" + word + "'");
    this.word = word;
    this.advice = advice;
    this.known = List.copyOf(known);
  }

  private UnknownWordException(String message, List<String> known, String word, String advice) {
    super(message);
    this.word = word;
    this.advice = advice;
    this.known = List.copyOf(known);
  }

  /** Creates the exception with a message of its own, for words that are too many to list. */
  public static UnknownWordException withMessage(
      String message, String word, List<String> known, String advice) {
    return new UnknownWordException(message, known, word, advice);
  }

  private static String joinWithOr(List<String> known) {
    int last = known.size() - 1;
    return last == 0
        ? known.getFirst()
        : String.join(", ", known.subList(0, last)) + " or " + known.getLast();
  }

  public String word() {
    return word;
  }

  public List<String> known() {
    return known;
  }

  public Optional<String> advice() {
    return Optional.of(advice).filter(text -> !text.isEmpty());
  }
}
