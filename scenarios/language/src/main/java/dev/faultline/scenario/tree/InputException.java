package dev.faultline.scenario.tree;

/** Reports invalid user input. The message is one line that starts with the position. */
public final class InputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final int MAX_LENGTH = 600;
  private static final int KEPT_TAIL = 150;

  /** A long message is cut between words, unless that would drop more than this. */
  private static final int MAX_WORD = 80;

  private final Place place;
  private final String problem;
  private final String line;
  private final boolean mayQuoteInput;

  /** Creates an exception; the problem is put on one line and shortened if it is long. */
  public InputException(Place place, String problem) {
    this(place, oneLine(place.toString()) + ": ", shortened(oneLine(problem)), true);
  }

  /** Creates an exception whose problem repeats no text of the input, and so no password. */
  static InputException withoutInput(Place place, String problem) {
    return new InputException(place, oneLine(place.toString()) + ": ", problem, false);
  }

  private InputException(Place place, String where, String problem, boolean mayQuoteInput) {
    super(where + problem);
    this.place = place;
    this.problem = problem;
    this.line = where + problem;
    this.mayQuoteInput = mayQuoteInput;
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\s\\p{Cc}]+", " ").strip();
  }

  /** Omits the middle of a long message; the end has the input and the spelling hint. */
  private static String shortened(String text) {
    if (text.length() <= MAX_LENGTH) {
      return text;
    }
    int end = MAX_LENGTH - KEPT_TAIL;
    int start = text.length() - KEPT_TAIL;
    int spaceBefore = text.lastIndexOf(' ', end);
    int spaceAfter = text.indexOf(' ', start - 1);
    return text.substring(0, end - spaceBefore <= MAX_WORD ? spaceBefore : end)
        + " … "
        + text.substring(
            spaceAfter >= 0 && spaceAfter - start <= MAX_WORD ? spaceAfter + 1 : start);
  }

  public Place place() {
    return place;
  }

  /** Returns the message without the position. */
  public String problem() {
    return problem;
  }

  /** Returns whether the message may repeat text of the input, such as a password. */
  public boolean mayQuoteInput() {
    return mayQuoteInput;
  }

  public String line() {
    return line;
  }
}
