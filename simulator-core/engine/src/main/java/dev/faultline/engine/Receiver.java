package dev.faultline.engine;

/** The callback that runs when a queued {@link Event} is due. */
public interface Receiver {
  /** Handles a due event, which is then recycled unless {@link Event#keep} was called. */
  void fire(Event event);
}
