package dev.faultline.scenario.tree;

/**
 * The source position of a value. Line and column start at 1, and are 0 for the whole origin.
 *
 * @param origin the file as the user named it, or the option that gave the value
 */
public record Place(String origin, int line, int column) {
  /** The source position of a value that comes from no file. */
  public static final Place NOWHERE = whole("");

  public static Place whole(String origin) {
    return new Place(origin, 0, 0);
  }

  @Override
  public String toString() {
    return line == 0 ? origin : origin + ":" + line + ":" + column;
  }
}
