package dev.faultline.scenario.tree;

/** Something that the user wrote cannot be used. The message is one line that starts with where. */
public final class InputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final int LONGEST = 600;
  private static final int END = 150;

  private final Place place;
  private final String line;

  /**
   * Makes an exception for a place.
   *
   * @param problem may quote what the user wrote: it becomes one line of moderate length
   */
  public InputException(Place place, String problem) {
    this(place, oneLine(place.toString()) + ": ", shortened(oneLine(problem)));
  }

  private InputException(Place place, String where, String problem) {
    super(where + problem);
    this.place = place;
    this.line = where + problem;
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\s\\p{Cc}]+", " ").strip();
  }

  /** Leaves out the middle: the end says what was written, and what was probably meant. */
  private static String shortened(String text) {
    return text.length() <= LONGEST
        ? text
        : text.substring(0, LONGEST - END) + " … " + text.substring(text.length() - END);
  }

  /** Where it was written. */
  public Place place() {
    return place;
  }

  /** The one line for the user. */
  public String line() {
    return line;
  }
}
