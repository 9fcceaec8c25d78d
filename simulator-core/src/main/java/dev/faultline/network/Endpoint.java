package dev.faultline.network;

import dev.faultline.engine.Event;
import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/** An end of a link: a machine that sends and receives. */
@API(status = API.Status.STABLE)
public interface Endpoint {
  /** Its name. */
  NodeId id();

  /** A hash of its name, at hand. */
  long key();

  /** Its place among the endpoints of the network, from 0; it enters no key. */
  int index();

  /** Which life it is in; grows with each crash. */
  int life();

  /** Is it running or paused, rather than down? */
  boolean isUp();

  /** A message has arrived: {@code event.subject} from the node {@code event.origin}. */
  void arrive(Event event);

  /** Is its machine up while its process is not? */
  default boolean isRefusing() {
    return false;
  }

  /** Does its running program want to know of refused and broken connections? */
  default boolean listens() {
    return false;
  }

  /** A message of its own has come back, in this entry of the queue. */
  default void refused(Event event, Addresses ends, Object message) {}

  /** Its connection with a peer has broken, in this entry of the queue. */
  default void disconnected(Event event, NodeId peer) {}
}
