package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A kind of server, such as balancers, whose number a scenario sets separately: {@code nodes: {
 * servers: 100, balancers: 2 }}.
 *
 * @param name the plural name, a lower-case word
 * @param letter the prefix of the server names, which are numbered from 1; {@code c} is reserved
 *     for clients
 * @param usual the default number of servers
 * @param least the minimum number of servers
 */
@API(status = API.Status.STABLE)
public record Tier(String name, char letter, int usual, int least) {
  /** The single tier of most systems, with servers named {@code n1} onwards. */
  public static final Tier SERVERS = new Tier("servers", 'n', 3, 1);

  public Tier {
    if (letter < 'a' || letter > 'z' || letter == 'c') {
      throw new IllegalArgumentException(
          "letter: the prefix of node names must be one of 'a' to 'z', except 'c', which is reserved for clients; got '"
              + letter
              + "'");
    }
    Require.atLeast(0, "least", least);
    Require.atLeast(least, "usual", usual);
  }

  /** Returns the ids of the first {@code count} servers of this tier. */
  public List<NodeId> numbered(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> NodeId.of(letter + Integer.toString(i)))
        .toList();
  }

  /** Returns the given servers that belong to this tier, in their order. */
  public List<NodeId> among(List<NodeId> servers) {
    return servers.stream().filter(this::includes).toList();
  }

  /** Returns whether a node belongs to this tier. */
  public boolean includes(NodeId node) {
    return node.name().charAt(0) == letter;
  }

  /** Validates a protocol's tiers and returns them; null is passed through. */
  static @Nullable List<Tier> checked(@Nullable List<Tier> tiers) {
    if (tiers != null
        && (tiers.isEmpty()
            || tiers.getFirst().least == 0
            || tiers.stream().map(Tier::letter).distinct().count() < tiers.size())) {
      throw new IllegalArgumentException(
          "a protocol's tiers must have different node name prefixes, and the first must have at least one server; got "
              + tiers);
    }
    return tiers;
  }
}
