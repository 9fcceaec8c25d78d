package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A kind of server that scenarios count by itself: {@code nodes: { servers: 100, balancers: 2 }}.
 *
 * @param name of several of them, a word in lower case
 * @param letter with which their names begin, before a number from 1; {@code c} is that of clients
 * @param usual how many there are unless a scenario says
 * @param least how many there have to be
 */
@API(status = API.Status.STABLE)
public record Tier(String name, char letter, int usual, int least) {
  /** The only one of most systems: {@code n1} onwards. */
  public static final Tier SERVERS = new Tier("servers", 'n', 3, 1);

  public Tier {
    if (letter < 'a' || letter > 'z' || letter == 'c') {
      throw new IllegalArgumentException("letter is one of a to z and not c, got '" + letter + "'");
    }
    Require.atLeast(0, "least", least);
    Require.atLeast(least, "usual", usual);
  }

  /** The names of so many. */
  public List<NodeId> numbered(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> NodeId.of(letter + Integer.toString(i)))
        .toList();
  }

  /** Those of some servers that are in this tier, in their order. */
  public List<NodeId> among(List<NodeId> servers) {
    return servers.stream().filter(server -> server.name().charAt(0) == letter).toList();
  }

  /** The tiers of a protocol, if scenarios can count them; null stays null. */
  static @Nullable List<Tier> checked(@Nullable List<Tier> tiers) {
    if (tiers != null
        && (tiers.isEmpty()
            || tiers.getFirst().least == 0
            || tiers.stream().map(Tier::letter).distinct().count() < tiers.size())) {
      throw new IllegalArgumentException(
          "each tier has its own letter, and the first a server at least, got " + tiers);
    }
    return tiers;
  }
}
