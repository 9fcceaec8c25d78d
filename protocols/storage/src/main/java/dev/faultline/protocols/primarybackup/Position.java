package dev.faultline.protocols.primarybackup;

/**
 * A position in a group's log: an index, and the epoch in which that entry was written. Each epoch
 * has one primary, so two logs that contain the same position are identical up to it.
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
