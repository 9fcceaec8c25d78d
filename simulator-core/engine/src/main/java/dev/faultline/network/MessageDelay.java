package dev.faultline.network;

import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import java.util.List;

/**
 * A delay that is added to the latency of every message of some types, including those that a node
 * sends to itself.
 */
public record MessageDelay(
    @About("The types of messages, as traces name them.") List<String> messages,
    @About("The delay, drawn for each message and added to the link's latency.") Distribution by) {
  public MessageDelay {
    messages = List.copyOf(messages);
  }
}
