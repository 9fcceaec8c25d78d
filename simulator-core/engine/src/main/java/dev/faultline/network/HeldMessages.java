package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The messages in flight of a network that delivers none by itself, in the order of sending. */
public final class HeldMessages {
  private final Engine engine;
  private final Network network;
  private final List<Held> messages = new ArrayList<>();

  /**
   * A message in flight.
   *
   * @param number its number in traces
   * @param cause the event that sent it
   */
  public record Held(Endpoint from, Endpoint to, Object content, long number, long cause) {}

  HeldMessages(Engine engine, Network network) {
    this.engine = engine;
    this.network = network;
  }

  void add(Held message) {
    messages.add(message);
  }

  public List<Held> all() {
    return Collections.unmodifiableList(messages);
  }

  /** Delivers a message now. It stays in flight until it is {@linkplain #remove removed}. */
  public void deliver(Held message) {
    Event event = engine.detached(network.delivery());
    event.subject = message.content();
    event.origin = message.from().id();
    event.originKey = message.from().key();
    event.destination = message.to();
    event.life = Network.incarnationSum(message.from(), message.to());
    event.cause = message.cause();
    event.number = message.number();
    event.code = Network.INTACT;
    engine.fireNow(event);
  }

  public void remove(Held message) {
    messages.removeIf(each -> each.number() == message.number());
  }

  /** Removes a message, and traces it as lost. */
  public void drop(Held message) {
    remove(message);
    network.lost(
        message.from().id(), message.to().id(), message.content(), "dropped", message.number());
  }
}
