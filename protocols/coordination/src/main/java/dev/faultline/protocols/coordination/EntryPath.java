package dev.faultline.protocols.coordination;

import dev.faultline.values.AsText;
import java.util.List;
import java.util.stream.Stream;

/** The absolute path of an entry (a znode in ZooKeeper), such as {@code /config/database}. */
@AsText(what = "a path such as /config/database", pattern = "^(/|(/[^/]+)+)$")
public record EntryPath(String text) implements Comparable<EntryPath> {
  public static final EntryPath ROOT = new EntryPath("/");

  /** The parent of the entries of locks, elections, barriers and groups. */
  public static final EntryPath RECIPES = new EntryPath("/recipes");

  private static final int MAX_LENGTH = 1_000;

  /** Parses a path, and rejects it unless it is absolute and canonical, as ZooKeeper does. */
  public static EntryPath parse(String text) {
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "a path must have at most " + MAX_LENGTH + " characters, got " + text.length());
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("a path must not contain control characters");
    }
    List<String> names = Stream.of(text.split("/")).filter(name -> !name.isEmpty()).toList();
    if (names.contains(".") || names.contains("..")) {
      throw new IllegalArgumentException("a path must not contain . or .., got '" + text + "'");
    }
    String canonical = "/" + String.join("/", names);
    if (!canonical.equals(text)) {
      throw new IllegalArgumentException(
          "a path must have one slash before each name and none at its end, got '"
              + text
              + "'; did you mean '"
              + canonical
              + "'?");
    }
    return new EntryPath(text);
  }

  /** Returns the path of a child. Any name is allowed: slashes in it are escaped. */
  public EntryPath child(String name) {
    String escaped = name.isEmpty() ? "%" : name.replace("%", "%25").replace("/", "%2F");
    return new EntryPath((isRoot() ? "/" : text + "/") + escaped);
  }

  /** Appends a sequence number, zero-padded so that names sort in numeric order. */
  public EntryPath numbered(long number) {
    String digits = Long.toString(number);
    return new EntryPath(text + "0".repeat(Math.max(0, 10 - digits.length())) + digits);
  }

  /** Returns the parent path; the root is its own parent. */
  public EntryPath parent() {
    int slash = text.lastIndexOf('/');
    return slash == 0 ? ROOT : new EntryPath(text.substring(0, slash));
  }

  public String name() {
    return text.substring(text.lastIndexOf('/') + 1);
  }

  public boolean isRoot() {
    return text.length() == 1;
  }

  /** Returns whether this path is a descendant of another, which must not be the root. */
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
