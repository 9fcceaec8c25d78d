package dev.faultline.protocols.primarybackup;

/**
 * A place in a group's log. An epoch has one primary, so logs that share a position are the same up
 * to there.
 *
 * @param epoch in which the entry was written
 */
public record Position(long epoch, long index) implements Comparable<Position> {
  static final Position START = new Position(0, 0);

  boolean isAfter(Position other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Position other) {
    return epoch == other.epoch
        ? Long.compare(index, other.index)
        : Long.compare(epoch, other.epoch);
  }

  @Override
  public String toString() {
    return "entry " + index + " of epoch " + epoch;
  }
}
