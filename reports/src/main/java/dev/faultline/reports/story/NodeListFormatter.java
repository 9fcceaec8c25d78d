package dev.faultline.reports.story;

import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.List;

/** Formats a list of node names for a sentence. */
public final class NodeListFormatter {
  private static final int MAX_NAMES = 8;

  private NodeListFormatter() {}

  /** Returns {@code "n1, n2 and n3"}, without duplicates; a long list ends "and 993 others". */
  public static String joined(Collection<NodeId> nodes) {
    List<String> names = nodes.stream().distinct().map(NodeId::name).toList();
    if (names.size() < 2) {
      return String.join("", names);
    }
    if (names.size() > MAX_NAMES) {
      int included = MAX_NAMES - 1;
      int others = names.size() - included;
      return String.join(", ", names.subList(0, included)) + " and " + others + " others";
    }
    int last = names.size() - 1;
    return String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }
}
