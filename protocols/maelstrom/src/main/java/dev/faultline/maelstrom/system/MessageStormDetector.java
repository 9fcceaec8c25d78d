package dev.faultline.maelstrom.system;

import dev.faultline.maelstrom.message.Message;
import dev.faultline.maelstrom.services.BuiltInService;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Detects nodes that send each other far more messages than their clients' requests explain. In
 * Maelstrom the processors limit such a storm; in virtual time nothing does, and a run could take
 * hours.
 */
final class MessageStormDetector {
  /** For each node. Flooding all links of 25 nodes, with acknowledgements, takes 46. */
  private static final int MESSAGES_PER_REQUEST = 100;

  private final int nodes;
  private final int limit;
  private final SortedMap<String, Long> sentByType = new TreeMap<>();
  private long second;
  private long sent;
  private long requests;

  /**
   * @param limit the messages for each node and second that need no request
   */
  MessageStormDetector(int nodes, int limit) {
    this.nodes = nodes;
    this.limit = limit;
  }

  /** Counts a message, and describes the storm if there is one. */
  Optional<String> count(NodeId sender, Message message, long nowNanos) {
    long current = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
    if (current != second) {
      second = current;
      sent = 0;
      requests = 0;
      sentByType.clear();
    }
    if (Message.isClient(sender.name())) {
      requests++;
      return Optional.empty();
    }
    // One request may rightly read thousands of keys, and a service amplifies nothing.
    if (isService(sender.name()) || isService(message.dest()) || Message.isClient(message.dest())) {
      return Optional.empty();
    }
    sentByType.merge(message.typeName(), 1L, Long::sum);
    return ++sent == nodes * (limit + MESSAGES_PER_REQUEST * requests) + 1
        ? Optional.of(describe())
        : Optional.empty();
  }

  private static boolean isService(String name) {
    return BuiltInService.NAMES.contains(name);
  }

  private String describe() {
    Map.Entry<String, Long> commonest =
        Collections.max(sentByType.entrySet(), Map.Entry.comparingByValue());
    return "a message storm: the nodes sent each other "
        + NumberFormats.count(sent, "message")
        + " for "
        + NumberFormats.count(requests, "request")
        + " within one simulated second, most often '"
        + commonest.getKey()
        + "'; to go on, raise the limit with --set system.config.messageLimit="
        + 10L * limit;
  }
}
