package dev.faultline.servicelevel;

import java.util.BitSet;

/** The share of the load that each subject of a partition has. */
final class LoadShares {
  /** Fewer typical operations say too little about a subject, and all of its operations count. */
  private static final int MIN_TYPICAL = 20;

  private final double[] all;
  private final double[] typical;
  private double allTotal;
  private double typicalTotal;

  /**
   * Counts the operations, except those that were never sent and therefore lack a label.
   *
   * @param atypical the rows from times at which the load had another composition than usual
   */
  LoadShares(OperationTable table, SubjectPartition partition, BitSet atypical) {
    all = new double[partition.size()];
    typical = new double[partition.size()];
    for (int row = 0; row < table.size(); row++) {
      int subject = partition.subjectOf(table, row);
      if (subject == SubjectPartition.NONE && !table.wasSent(row)) {
        continue;
      }
      double weight = table.weight(row);
      double typicalWeight = atypical.get(row) ? 0 : weight;
      allTotal += weight;
      typicalTotal += typicalWeight;
      if (subject != SubjectPartition.NONE) {
        all[subject] += weight;
        typical[subject] += typicalWeight;
      }
    }
  }

  double of(int subject) {
    return typical[subject] >= MIN_TYPICAL
        ? typical[subject] / typicalTotal
        : all[subject] / allTotal;
  }
}
