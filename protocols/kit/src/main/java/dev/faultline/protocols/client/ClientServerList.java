package dev.faultline.protocols.client;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A client's server list. A server that times out is marked as unresponsive (silent) until it
 * responds again, so a dead server costs one timeout in total rather than one per operation.
 *
 * <p>A server that does not respond during a whole operation is marked too, however short the
 * operation was. Otherwise a client whose operations time out before its retries would never fail
 * over.
 */
public final class ClientServerList {
  private final List<NodeId> servers;

  /** The unresponsive servers, the least recently tried first. */
  private final SequencedSet<NodeId> unresponsive = new LinkedHashSet<>();

  private int cursor;

  /** The server that the current operation tried first; null once that server has responded. */
  private @Nullable NodeId awaited;

  /** {@code servers} must not be empty. */
  public ClientServerList(List<NodeId> servers) {
    this.servers = new ArrayList<>(servers);
  }

  /** Returns a random server, responsive or not. The round robin continues from it. */
  public NodeId any(RandomGenerator random) {
    cursor = random.nextInt(servers.size());
    return servers.get(cursor);
  }

  /**
   * Starts an operation, after the previous one has ended.
   *
   * @param wanted the preferred server
   * @return the server to try first: another one if the preferred server is unresponsive
   */
  public NodeId first(NodeId wanted) {
    if (awaited != null) {
      unresponsive.add(awaited);
    }
    NodeId first = isSilent(wanted) ? next() : wanted;
    awaited = first;
    return first;
  }

  /** Returns the next responsive server in round robin; if there is none, {@link #nextSilent}. */
  public NodeId next() {
    for (int i = 0; i < servers.size(); i++) {
      cursor = (cursor + 1) % servers.size();
      if (!isSilent(servers.get(cursor))) {
        return servers.get(cursor);
      }
    }
    return nextSilent().orElseThrow();
  }

  /** Returns the least recently tried unresponsive server, which may have recovered. */
  public Optional<NodeId> nextSilent() {
    if (unresponsive.isEmpty()) {
      return Optional.empty();
    }
    NodeId oldest = unresponsive.removeFirst();
    unresponsive.addLast(oldest);
    return Optional.of(oldest);
  }

  public boolean isSilent(NodeId server) {
    return unresponsive.contains(server);
  }

  /** Marks a server as unresponsive after a timeout. */
  public void wasSilent(NodeId server) {
    unresponsive.add(server);
  }

  /** Marks a server as responsive, even if its response was late. */
  public void heard(NodeId server) {
    unresponsive.remove(server);
    if (server.equals(awaited)) {
      awaited = null;
    }
  }

  public void learnOf(NodeId server) {
    if (!servers.contains(server)) {
      servers.add(server);
    }
  }

  public int count() {
    return servers.size();
  }
}
