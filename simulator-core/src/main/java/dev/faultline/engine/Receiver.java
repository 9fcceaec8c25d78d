package dev.faultline.engine;

import org.apiguardian.api.API;

/** Whoever an entry of the queue is for. */
@API(status = API.Status.STABLE)
public interface Receiver {
  /** The entry's time has come. It is recycled on return unless {@link Event#keep} was called. */
  void fire(Event event);
}
