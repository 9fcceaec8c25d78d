package dev.faultline.engine;

import org.apiguardian.api.API;

/** The callback that runs when a queued {@link Event} is due. */
@API(status = API.Status.STABLE)
public interface Receiver {
  /** Handles a due event, which is then recycled unless {@link Event#keep} was called. */
  void fire(Event event);
}
