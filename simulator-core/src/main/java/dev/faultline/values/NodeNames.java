package dev.faultline.values;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * What the user calls some nodes: {@code payment} for {@code n4}. For display only: keys of random
 * decisions, fingerprints and JSON keep the ids.
 */
@API(status = API.Status.STABLE)
public record NodeNames(Map<NodeId, String> byNode) {
  /** Every node is shown under its id. */
  public static final NodeNames NONE = new NodeNames(Map.of());

  /** A whole word, but not the end of a ballot such as {@code 1.n2} or a part of {@code n1-7}. */
  private static final Pattern WORD =
      Pattern.compile("(?<![\\w.-])[A-Za-z][A-Za-z0-9_]{0,62}(?!\\w|-\\w)");

  public NodeNames {
    byNode = Map.copyOf(byNode);
  }

  /** The name of a node, or else its id. */
  public String of(NodeId node) {
    return byNode.getOrDefault(node, node.name());
  }

  /** A text with names in place of ids: {@code crash n4} becomes {@code crash payment}. */
  public String in(String text) {
    return byNode.isEmpty()
        ? text
        : WORD.matcher(text)
            .replaceAll(word -> Matcher.quoteReplacement(of(NodeId.of(word.group()))));
  }
}
