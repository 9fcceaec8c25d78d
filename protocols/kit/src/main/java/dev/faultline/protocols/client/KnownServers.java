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
 * The servers that a client can ask, and which of them were silent. It remembers that from one
 * operation to the next, until the server is heard again. So a dead server costs a client one wait,
 * and not one for each operation.
 *
 * <p>Who said nothing from the beginning of an operation to its end was silent as well, however
 * soon the operation ended: a client with less time than patience would ask a dead server for ever.
 */
public final class KnownServers {
  private final List<NodeId> servers;

  /** Whoever has waited longest for another chance comes first. */
  private final SequencedSet<NodeId> silent = new LinkedHashSet<>();

  private int turn;

  /** Whom the present operation was sent to first; null once that server was heard. */
  private @Nullable NodeId unanswered;

  /**
   * @param servers at least one
   */
  public KnownServers(List<NodeId> servers) {
    this.servers = new ArrayList<>(servers);
  }

  /** Any of them, silent or not; the others have their turn after it. */
  public NodeId any(RandomGenerator random) {
    turn = random.nextInt(servers.size());
    return servers.get(turn);
  }

  /**
   * An operation begins, and the one before has ended.
   *
   * @param wanted whom the client would like to ask
   * @return whom it had better ask first: another one if that one was silent
   */
  public NodeId first(NodeId wanted) {
    if (unanswered != null) {
      silent.add(unanswered);
    }
    NodeId first = isSilent(wanted) ? next() : wanted;
    unanswered = first;
    return first;
  }

  /** The next in turn that was not silent; where all were, the one that was asked longest ago. */
  public NodeId next() {
    for (int i = 0; i < servers.size(); i++) {
      turn = (turn + 1) % servers.size();
      if (!isSilent(servers.get(turn))) {
        return servers.get(turn);
      }
    }
    return nextSilent().orElseThrow();
  }

  /** The one that was silent and has not been asked for longest; it may be back. */
  public Optional<NodeId> nextSilent() {
    if (silent.isEmpty()) {
      return Optional.empty();
    }
    NodeId longest = silent.removeFirst();
    silent.addLast(longest);
    return Optional.of(longest);
  }

  /** Was a server silent, and not heard since? */
  public boolean isSilent(NodeId server) {
    return silent.contains(server);
  }

  /** The client has waited for a server in vain. */
  public void wasSilent(NodeId server) {
    silent.add(server);
  }

  /** A server has answered, be it late. */
  public void heard(NodeId server) {
    silent.remove(server);
    if (server.equals(unanswered)) {
      unanswered = null;
    }
  }

  /** There is such a server. */
  public void learnOf(NodeId server) {
    if (!servers.contains(server)) {
      servers.add(server);
    }
  }

  /** How many are known. */
  public int count() {
    return servers.size();
  }
}
