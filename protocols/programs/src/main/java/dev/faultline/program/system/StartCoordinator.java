package dev.faultline.program.system;

import dev.faultline.program.config.InitStep;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the orchestrator of a run knows about its nodes. Like Docker Compose, it observes them from
 * outside the simulated network, and no fault affects it.
 */
final class StartCoordinator {
  private final Map<NodeId, StartSequence> running = new HashMap<>();
  private final Set<NodeId> started = new HashSet<>();
  private final Set<InitStep> completed = new HashSet<>();

  void up(NodeId node, StartSequence sequence) {
    running.put(node, sequence);
  }

  void down(NodeId node) {
    running.remove(node);
  }

  /** Returns why a server is not ready, as a phrase that follows its name; empty if it is. */
  Optional<String> whyNotReady(NodeId server) {
    StartSequence sequence = running.get(server);
    return sequence == null ? Optional.of("is not running") : sequence.whyNotReady();
  }

  void markStarted(NodeId node) {
    started.add(node);
  }

  /** Returns whether the node's main class has been started in this run. */
  boolean hasStarted(NodeId node) {
    return started.contains(node);
  }

  void markCompleted(InitStep step) {
    completed.add(step);
  }

  boolean hasCompleted(InitStep step) {
    return completed.contains(step);
  }
}
