package dev.faultline.isolation;

import dev.faultline.check.Finding.Relation;
import java.util.List;

/** Packs the relation of a dependency, and the version that causes it, into an edge's label. */
final class DependencyEdgeLabel {
  static final int WW = 0;
  static final int WR = 1;
  static final int RW = 2;
  static final int PROCESS = 3;
  static final int REALTIME = 4;

  /** An edge that leaves an auxiliary vertex, and continues the dependency that led there. */
  static final int CONTINUATION = 5;

  private static final int KIND_BITS = 3;
  private static final List<Relation> RELATIONS =
      List.of(Relation.WW, Relation.WR, Relation.RW, Relation.PROCESS, Relation.REALTIME);

  private DependencyEdgeLabel() {}

  /** Returns the label of an edge whose source wrote or read the version. */
  static int of(int kind, KeyVersion version) {
    return version.id << KIND_BITS | kind;
  }

  static int kind(int label) {
    return label & ((1 << KIND_BITS) - 1);
  }

  static int versionId(int label) {
    return label >>> KIND_BITS;
  }

  static Relation relation(int label) {
    return RELATIONS.get(kind(label));
  }
}
