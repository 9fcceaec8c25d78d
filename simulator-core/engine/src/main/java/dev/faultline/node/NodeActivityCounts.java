package dev.faultline.node;

/** The count of each {@link NodeActivity} of one machine. */
@SuppressWarnings("EnumOrdinal") // An array, because handlers count often; no index is stored.
final class NodeActivityCounts {
  private final long[] counts = new long[NodeActivity.values().length];

  void increment(NodeActivity kind) {
    counts[kind.ordinal()]++;
  }

  long get(NodeActivity kind) {
    return counts[kind.ordinal()];
  }
}
