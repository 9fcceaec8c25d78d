package dev.faultline.scenario.tree;

/**
 * The source position of a value.
 *
 * @param origin the file as the user named it, or the option that gave the value
 * @param line one-based; 0 if the position is the whole origin
 * @param column one-based; 0 if the position is the whole origin
 */
public record Place(String origin, int line, int column) {
  /** The position of generated values. */
  public static final Place NOWHERE = whole("");

  /** Returns the position that refers to a whole file or option. */
  public static Place whole(String origin) {
    return new Place(origin, 0, 0);
  }

  /** {@code file:line:column}, or the origin alone. */
  @Override
  public String toString() {
    return line == 0 ? origin : origin + ":" + line + ":" + column;
  }
}
