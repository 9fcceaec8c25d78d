package dev.faultline.scenario;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.NetworkSection.Link;
import dev.faultline.values.NodeId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the entries of {@code network.links} that never apply, since an earlier one always does.
 */
public final class ShadowedLinks {
  private final List<Link> links;

  /** For each such entry, the first one that matches all its links. */
  private final SortedMap<Integer, Integer> shadowedBy = new TreeMap<>();

  /** The entries so far, by the senders or the receivers that they match. */
  private static final class Side {
    private final BitSet matchAll = new BitSet();

    /** Never iterated. */
    private final Map<NodeId, BitSet> byNode = new HashMap<>();

    /** Adds an entry, and returns those that match all its nodes, itself included. */
    BitSet add(int entry, List<NodeId> nodes) {
      matchAll.set(entry, nodes.isEmpty());
      BitSet matching = new BitSet();
      matching.set(0, nodes.isEmpty() ? 0 : entry + 1);
      for (NodeId node : nodes) {
        BitSet naming = byNode.computeIfAbsent(node, none -> new BitSet());
        naming.set(entry);
        matching.and(naming);
      }
      matching.or(matchAll);
      return matching;
    }
  }

  public ShadowedLinks(List<Link> links) {
    this.links = links;
    Side senders = new Side();
    Side receivers = new Side();
    for (int entry = 0; entry < links.size(); entry++) {
      BitSet matching = senders.add(entry, links.get(entry).from());
      matching.and(receivers.add(entry, links.get(entry).to()));
      int first = matching.nextSetBit(0);
      if (first < entry) {
        shadowedBy.put(entry, first);
      }
    }
  }

  /** Returns the other entries. */
  public List<Link> effective() {
    return IntStream.range(0, links.size())
        .filter(entry -> !shadowedBy.containsKey(entry))
        .mapToObj(links::get)
        .toList();
  }

  public Stream<Diagnostic> diagnostics() {
    return shadowedBy.entrySet().stream()
        .map(each ->
            CommonDiagnostics.NETWORK_NO_EFFECT
                .of(
                    path(each.getKey())
                        + " has no effect: "
                        + path(each.getValue())
                        + " matches all its links, and only the first match applies")
                .withSubject(path(each.getKey()))
                .withRemedy("put it before that entry"));
  }

  private static String path(int entry) {
    return "network.links[" + entry + "]";
  }
}
