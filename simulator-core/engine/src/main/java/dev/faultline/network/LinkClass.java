package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * Overrides the settings of the one-way links from one set of nodes to another.
 *
 * @param from the senders; empty for all
 * @param to the receivers; empty for all
 */
public record LinkClass(List<NodeId> from, List<NodeId> to, LinkSettings settings) {
  public LinkClass {
    from = List.copyOf(from);
    to = List.copyOf(to);
  }
}
