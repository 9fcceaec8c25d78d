package dev.faultline.values;

import java.util.List;
import java.util.Optional;

/**
 * A word that is none of those that are known. Whoever shows it to people can add the nearest one.
 */
public final class UnknownWordException extends IllegalArgumentException {
  private final String word;
  private final List<String> known;
  private final String advice;

  /**
   * @param where the setting that has it: {@code steps[1].at}
   * @param known at least one
   */
  public UnknownWordException(String where, String word, List<String> known) {
    this(where, word, known, "");
  }

  /** The same with advice for when no known word is near. */
  public UnknownWordException(String where, String word, List<String> known, String advice) {
    super(where + ": expected " + either(known) + ", got '" + word + "'");
    this.word = word;
    this.advice = advice;
    this.known = List.copyOf(known);
  }

  private static String either(List<String> known) {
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
