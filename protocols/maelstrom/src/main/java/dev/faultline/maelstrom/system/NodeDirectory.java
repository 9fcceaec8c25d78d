package dev.faultline.maelstrom.system;

import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The names in the network of one run, and its counters of messages. */
final class NodeDirectory {
  /** The client that sends {@code init} and {@code topology}. It is no node of the simulation. */
  static final String SET_UP_CLIENT = "c0";

  private static final Pattern SESSION = Pattern.compile("c[0-9]{1,9}-s[0-9]{1,9}");

  // Neither map is iterated.
  private final Map<String, NodeId> byName = new HashMap<>();
  private final Map<NodeId, Integer> requests = new HashMap<>();
  private long messages;

  NodeDirectory(List<NodeId> all) {
    all.forEach(node -> byName.put(node.name(), node));
  }

  Optional<NodeId> find(String name) {
    return Optional.ofNullable(byName.get(name))
        .or(() ->
            Optional.of(name)
                .filter(SESSION.asMatchPredicate())
                .map(NodeId::of)
                .filter(session -> byName.containsKey(session.machine().name())));
  }

  long nextMessageId() {
    return messages++;
  }

  /** Returns a client's next {@code msg_id}. It survives a crash, so that no old reply matches. */
  int nextRequestId(NodeId client) {
    return requests.merge(client, 1, Integer::sum);
  }
}
