package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The shape of a partition. Nodes that a shape does not name stay connected to everyone, clients
 * included. The exception is a standalone server, such as a cache, which {@link Isolate} and {@link
 * Split} cut off from clients too.
 */
public sealed interface Cut {
  /** Nodes in different groups cannot communicate. */
  record Groups(List<List<NodeId>> groups) implements Cut {
    public Groups {
      groups = groups.stream().map(List::copyOf).toList();
      if (groups.size() < 2) {
        throw new IllegalArgumentException(
            "a partition must have at least two groups, got " + groups.size());
      }
      Set<NodeId> named = new HashSet<>();
      for (NodeId node : groups.stream().flatMap(List::stream).toList()) {
        if (!named.add(node)) {
          throw new IllegalArgumentException(
              "a partition must name each node once, got " + node + " twice");
        }
      }
    }
  }

  /** What {@code from} sends does not reach {@code to}; the other way works. */
  record OneWay(LinkEnd from, LinkEnd to) implements Cut {}

  /** Single links are cut, both ways. */
  record Links(List<Link> links) implements Cut {
    public Links {
      links = List.copyOf(links);
    }
  }

  /** A link between two nodes; each end must stand for exactly one. */
  record Link(LinkEnd a, LinkEnd b) {}

  /** One server stays connected to all; the others are split into two disconnected halves. */
  record Bridge(Target over) implements Cut {}

  /** Each server is connected only to its two neighbours, in the order of their names. */
  record Ring() implements Cut {}

  /** Each target node is cut off from all other servers. */
  record Isolate(Target target) implements Cut {}

  /** The target nodes are on one side, and all other servers on the other. */
  record Split(Target target) implements Cut {}
}
