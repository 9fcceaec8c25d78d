package dev.faultline.node;

/** The count of each {@link NodeActivityKind} of one machine. */
@SuppressWarnings("EnumOrdinal") // An array, because handlers count often; no index is stored.
final class NodeActivityCounts {
  private final long[] counts = new long[NodeActivityKind.values().length];

  void increment(NodeActivityKind kind) {
    counts[kind.ordinal()]++;
  }

  long get(NodeActivityKind kind) {
    return counts[kind.ordinal()];
  }
}
