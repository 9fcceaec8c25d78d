package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The messages in flight of a network that delivers none by itself, in the order of sending. */
public final class HeldMessages {
  private static final Comparator<Held> SENDING_ORDER = Comparator.comparingLong(Held::number);

  private final Engine engine;
  private final Network network;

  /** The messages of each stream, in the order of sending; never iterated without sorting. */
  private final Map<Stream, List<Held>> messages = new HashMap<>();

  /** The number of the newest message that each link has delivered; never iterated. */
  private final Map<Link, Long> newestDelivered = new HashMap<>();

  private record Link(NodeId from, NodeId to) {}

  private record Stream(NodeId from, NodeId to, String type) {}

  /**
   * A message in flight.
   *
   * @param number its number in traces
   * @param cause the event that sent it
   */
  public record Held(Endpoint from, Endpoint to, Object content, long number, long cause) {
    public String type() {
      return NamedMessage.typeNameOf(content);
    }

    private Stream stream() {
      return new Stream(from.id(), to.id(), type());
    }

    private Link link() {
      return new Link(from.id(), to.id());
    }
  }

  HeldMessages(Engine engine, Network network) {
    this.engine = engine;
    this.network = network;
  }

  void add(Held message) {
    messages.computeIfAbsent(message.stream(), first -> new ArrayList<>()).add(message);
  }

  /** Returns all of them, in the order of sending. */
  public List<Held> all() {
    return messages.values().stream().flatMap(List::stream).sorted(SENDING_ORDER).toList();
  }

  /** Returns those of one type on one link, in the order of sending. */
  public List<Held> of(NodeId from, NodeId to, String type) {
    return Collections.unmodifiableList(
        messages.getOrDefault(new Stream(from, to, type), List.of()));
  }

  /** Returns whether its link preserves order, and has already delivered a later message. */
  public boolean isOvertaken(Held message) {
    return message.number() < newestDelivered.getOrDefault(message.link(), 0L)
        && message.from() != message.to()
        && network.route(message.from(), message.to()).link().fifo;
  }

  /** Delivers a message now. It stays in flight until it is {@linkplain #remove removed}. */
  public void deliver(Held message) {
    newestDelivered.merge(message.link(), message.number(), Math::max);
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
    List<Held> stream = Objects.requireNonNull(messages.get(message.stream()));
    stream.remove(Collections.binarySearch(stream, message, SENDING_ORDER));
  }

  /** Removes a message, and traces it as lost. */
  public void drop(Held message) {
    remove(message);
    network.lost(
        message.from().id(), message.to().id(), message.content(), "dropped", message.number());
  }
}
