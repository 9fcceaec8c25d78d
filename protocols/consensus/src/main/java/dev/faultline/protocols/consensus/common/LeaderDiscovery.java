package dev.faultline.protocols.consensus.common;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An admin client's search for the leader, by round robin and by redirects. */
public final class LeaderDiscovery {
  private final List<NodeId> knownServers;
  private NodeId target;
  private boolean redirected;

  public LeaderDiscovery(List<NodeId> initialMembers) {
    knownServers = new ArrayList<>(initialMembers);
    target = initialMembers.getFirst();
  }

  /** Returns the presumed leader. */
  public NodeId target() {
    return target;
  }

  public void addServer(NodeId server) {
    if (!knownServers.contains(server)) {
      knownServers.add(server);
    }
  }

  /** Starts a new attempt, which may follow one redirect. */
  public void startAttempt() {
    redirected = false;
  }

  /** Starts a new attempt at the server after the given one. */
  public void retryAfter(NodeId server) {
    target = knownServers.get((knownServers.indexOf(server) + 1) % knownServers.size());
    startAttempt();
  }

  /**
   * Follows a redirect from the presumed leader, and returns whether it did. Each attempt follows
   * at most one, so that two servers cannot cause a loop.
   */
  public boolean redirect(NodeId from, Optional<NodeId> hint) {
    if (redirected || !from.equals(target) || hint.isEmpty()) {
      return false;
    }
    redirected = true;
    target = hint.get();
    addServer(target);
    return true;
  }
}
