package dev.faultline.protocols.sharded.placement;

import java.util.Collections;
import java.util.List;

/** The positions from {@code from} up to, but not including, {@code to}. */
public record Interval(Position from, Position to) {
  public static final Interval ALL = new Interval(Position.MIN, Position.MAX);

  public boolean contains(Position position) {
    return !position.isBefore(from) && position.isBefore(to);
  }

  /** Returns the part that it shares with an overlapping interval. */
  @SuppressWarnings("ReferenceEquality") // only a shortcut
  public Interval intersection(Interval other) {
    if (other == ALL) {
      return this;
    }
    return new Interval(
        from.isBefore(other.from) ? other.from : from, to.isBefore(other.to) ? to : other.to);
  }

  @Override
  public String toString() {
    return "[" + from + ", " + to + ")";
  }

  /** Returns the part of a sorted list that it contains. */
  public List<Position> slice(List<Position> rows) {
    return rows.subList(rank(rows, from), rank(rows, to));
  }

  private static int rank(List<Position> rows, Position position) {
    int found = Collections.binarySearch(rows, position);
    return found >= 0 ? found : -found - 1;
  }
}
