package dev.faultline.values;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * User-defined display names of nodes, such as {@code payment} for {@code n4}. Keys of random
 * draws, fingerprints and JSON output always use the ids.
 */
public record NodeNames(Map<NodeId, String> byNode) {
  /** Every node is shown under its id. */
  public static final NodeNames NONE = new NodeNames(Map.of());

  /** Matches a whole word that may be a node id, but no part of {@code 1.n2} or {@code n1-7}. */
  private static final Pattern WORD =
      Pattern.compile("(?<![\\w.-])[A-Za-z][A-Za-z0-9_]{0,62}(?!\\w|-\\w)");

  public NodeNames {
    byNode = Map.copyOf(byNode);
  }

  /** Returns the display name of a node, or its id if it has none. */
  public String of(NodeId node) {
    return byNode.getOrDefault(node, node.name());
  }

  /** Replaces ids in a text with display names: {@code crash n4} becomes {@code crash payment}. */
  public String in(String text) {
    return byNode.isEmpty()
        ? text
        : WORD.matcher(text)
            .replaceAll(word -> Matcher.quoteReplacement(of(NodeId.of(word.group()))));
  }
}
