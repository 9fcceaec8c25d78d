package dev.faultline.protocols.coordination;

import dev.faultline.values.AsText;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where an entry stands in the tree: {@code /config/database}.
 *
 * @param text {@code /}, or names that each follow a slash
 */
@AsText(what = "a path such as /config/database", pattern = "^(/|(/[^/]+)+)$")
public record EntryPath(String text) implements Comparable<EntryPath> {
  public static final EntryPath ROOT = new EntryPath("/");

  /** Below it are the entries of locks, elections, barriers and groups. */
  public static final EntryPath RECIPES = new EntryPath("/recipes");

  private static final int LONGEST = 1_000;

  /**
   * Reads one. As in ZooKeeper it is absolute, and has one spelling only.
   *
   * @throws IllegalArgumentException when no entry can have it, saying why
   */
  public static EntryPath parse(String text) {
    if (text.length() > LONGEST) {
      throw new IllegalArgumentException(
          "a path has at most " + LONGEST + " characters, got " + text.length());
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("a path has no control characters");
    }
    List<String> names = Stream.of(text.split("/")).filter(name -> !name.isEmpty()).toList();
    if (names.contains(".") || names.contains("..")) {
      throw new IllegalArgumentException("a path has neither . nor .. in it, got '" + text + "'");
    }
    String meant = "/" + String.join("/", names);
    if (!meant.equals(text)) {
      throw new IllegalArgumentException(
          "a path has one slash before each name and none at its end, got '"
              + text
              + "'; did you mean '"
              + meant
              + "'?");
    }
    return new EntryPath(text);
  }

  /** The entry of this name below this one. Any text will do: slashes in it are escaped. */
  public EntryPath child(String name) {
    String escaped = name.isEmpty() ? "%" : name.replace("%", "%25").replace("/", "%2F");
    return new EntryPath((isRoot() ? "/" : text + "/") + escaped);
  }

  /** The same with a number at its end, so long that names sort as numbers do. */
  EntryPath numbered(long number) {
    String digits = Long.toString(number);
    return new EntryPath(text + "0".repeat(Math.max(0, 10 - digits.length())) + digits);
  }

  /** The entry above this one; the root for the root. */
  public EntryPath parent() {
    int slash = text.lastIndexOf('/');
    return slash == 0 ? ROOT : new EntryPath(text.substring(0, slash));
  }

  /** What follows the last slash. */
  public String name() {
    return text.substring(text.lastIndexOf('/') + 1);
  }

  public boolean isRoot() {
    return text.length() == 1;
  }

  /** Is it somewhere below another one, which is not the root? */
  public boolean isBelow(EntryPath other) {
    return text.startsWith(other.text) && text.startsWith("/", other.text.length());
  }

  @Override
  public int compareTo(EntryPath other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
