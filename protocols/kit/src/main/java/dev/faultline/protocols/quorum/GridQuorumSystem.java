package dev.faultline.protocols.quorum;

/** A grid quorum system: a full row is a prepare quorum, and a full column an accept quorum. */
final class GridQuorumSystem implements QuorumSystem {
  private final Members members;
  private final long[] rows;
  private final long[] columns;

  GridQuorumSystem(Members members, int rowCount, int columnCount) {
    this.members = members;
    this.rows = new long[rowCount];
    this.columns = new long[columnCount];
    for (int position = 0; position < members.size(); position++) {
      rows[position / columnCount] |= 1L << position;
      columns[position % columnCount] |= 1L << position;
    }
  }

  @Override
  public Members members() {
    return members;
  }

  @Override
  public boolean isQuorum(Phase phase, long voters) {
    return switch (phase) {
      case PREPARE -> hasAny(voters, rows);
      case ACCEPT -> hasAny(voters, columns);
    };
  }

  private static boolean hasAny(long voters, long[] lines) {
    for (long line : lines) {
      if ((voters & line) == line) {
        return true;
      }
    }
    return false;
  }

  @Override
  public int leastSize(Phase phase) {
    return switch (phase) {
      case PREPARE -> columns.length;
      case ACCEPT -> rows.length;
    };
  }

  /**
   * Returns how many arbitrary members may fail: one fewer than the rows or the columns, whichever
   * is less. One failure per row leaves no full row, and one per column no full column.
   */
  @Override
  public int survives() {
    return Math.min(rows.length, columns.length) - 1;
  }
}
