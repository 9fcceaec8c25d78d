package dev.faultline.node;

import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces messages before they reach invariants and the network. */
public interface SendInterceptor {
  /** The messages to send instead, and the delay before they are sent. */
  record Replacement(List<?> messages, long delayNanos) {}

  /** Called in the sender's handler; returns null to leave the message as it is. */
  @Nullable Replacement intercept(NodeId from, NodeId to, Object message);
}
