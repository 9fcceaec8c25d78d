package dev.faultline.order;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The node that operates a container orchestrator, as a person with {@code kubectl} does. Each
 * call, and each returned action, runs as a handler of its own.
 */
public interface ClusterOperator {

  /**
   * Starts a rollout.
   *
   * @param completed to be called once a version without defects has replaced all others
   * @return the action that rolls it back, unless it has completed
   */
  Runnable rollOut(NodeId service, Release release, Runnable completed);

  /** Cordons hosts and evicts their containers; returns the action that uncordons them. */
  Runnable drain(List<NodeId> hosts);
}
