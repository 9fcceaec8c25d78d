package dev.faultline.engine;

import org.apiguardian.api.API;

/** The callback of an entry in the event queue. */
@API(status = API.Status.STABLE)
public interface Receiver {
  /** Handles an entry when it fires. It is then recycled unless {@link Event#keep} was called. */
  void fire(Event event);
}
