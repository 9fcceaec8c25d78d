package dev.faultline.network;

import dev.faultline.engine.Event;
import dev.faultline.values.NodeId;
import org.jspecify.annotations.Nullable;

/** An end of a link: a machine that sends and receives. */
public interface Endpoint {
  /** Returns the id of the node. */
  NodeId id();

  /** Returns the cached hash of the node's name. */
  long key();

  /** Returns its position among the network's endpoints, from 0; not part of any random key. */
  int index();

  /** Returns a number that identifies the incarnation; it increases with each crash. */
  int life();

  /** Returns whether the node is running or paused, as opposed to down. */
  boolean isUp();

  /** Starts a node that has waited for its first message, and returns whether it is now up. */
  default boolean startOnDemand(long cause) {
    return false;
  }

  /** Delivers the message {@code event.subject} from the node {@code event.origin}. */
  void arrive(Event event);

  /** Returns the host that runs this endpoint as a container; null for any other endpoint. */
  default @Nullable Endpoint host() {
    return null;
  }

  /** Returns the name of this container's group; for any other endpoint, its own name. */
  default NodeId group() {
    return id();
  }

  /** Returns whether the machine is up but its process is not, so that connections are refused. */
  default boolean isRefusing() {
    return false;
  }

  /** Returns whether the running program listens for refused and broken connections. */
  default boolean listens() {
    return false;
  }

  /** Notifies the endpoint, in the given event, that a message it sent was refused. */
  default void refused(Event event, Addresses ends, Object message) {}

  /** Notifies the endpoint, in the given event, that its connection to a peer broke. */
  default void disconnected(Event event, NodeId peer) {}
}
