package dev.faultline.values;

import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The name of a node: a server ({@code n1}), a client ({@code c3}) or any other participant.
 *
 * <p>Two ids are equal when their names are. Ids order naturally, so {@code n2} comes before {@code
 * n10}.
 */
@API(status = API.Status.STABLE)
public final class NodeId implements Comparable<NodeId> {
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,62}");

  private static final String SESSION = "-s";

  private final String name;
  private final long key;
  private final long sortKey;

  private NodeId(String name) {
    this.name = name;
    this.key = Hash.of(name);
    this.sortKey = NaturalOrder.sortKey(name);
  }

  /**
   * Reads a node's name.
   *
   * @param name a letter, then letters, digits, {@code -} or {@code _}; at most 63 characters
   * @throws IllegalArgumentException when the name has another form
   */
  public static NodeId parse(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a node's name must be a letter, then letters, digits, - or _, got '" + name + "'");
    }
    return new NodeId(name);
  }

  /** An alias for {@link #parse}. */
  public static NodeId of(String name) {
    return parse(name);
  }

  public String name() {
    return name;
  }

  /** Returns a 64-bit hash of the name, which identifies the node in the keys of random draws. */
  public long key() {
    return key;
  }

  /** Returns the address of a session of this client: {@code c1-s2} is the second of {@code c1}. */
  public NodeId session(int number) {
    return parse(name + SESSION + number);
  }

  /** Returns the client that hosts this {@link #session}, or this id if it is no session. */
  public NodeId machine() {
    int mark = name.charAt(0) == 'c' ? name.indexOf(SESSION) : -1;
    return mark > 0 && isNumber(1, mark) && isNumber(mark + SESSION.length(), name.length())
        ? new NodeId(name.substring(0, mark))
        : this;
  }

  private boolean isNumber(int from, int to) {
    for (int i = from; i < to; i++) {
      if (!Character.isDigit(name.charAt(i))) {
        return false;
      }
    }
    return from < to;
  }

  @Override
  public int compareTo(NodeId other) {
    return sortKey != 0 && other.sortKey != 0
        ? Long.compare(sortKey, other.sortKey)
        : NaturalOrder.compare(name, other.name);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof NodeId that && key == that.key && name.equals(that.name));
  }

  @Override
  public int hashCode() {
    return (int) key;
  }

  @Override
  public String toString() {
    return name;
  }
}
