package dev.faultline.cli.debug;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.random.Distribution;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * All that a node sent to another at one moment, and when each message arrives. Faults find a
 * message by its sender, its receiver, its type and the moment of sending, so that those beside it
 * have to be told apart from it.
 *
 * @param at virtual nanoseconds
 * @param parcels in the order of sending
 * @param hurried does one of them come earlier than the link brings it?
 */
record Sending(NodeId from, NodeId to, long at, List<Parcel> parcels, boolean hurried) {
  /**
   * A message.
   *
   * @param number as traces give it
   * @param type the simple name of its class
   * @param arrives virtual nanoseconds; empty for one that is lost
   */
  record Parcel(long number, String type, OptionalLong arrives) {}

  Sending {
    parcels = List.copyOf(parcels);
  }

  /**
   * Puts one together.
   *
   * @param steps everything that happened at this moment
   * @param arrivals of messages on their way, by number
   */
  static Sending of(NodeId from, NodeId to, long at, List<Step> steps, Map<Long, Long> arrivals) {
    List<Parcel> parcels = new ArrayList<>();
    Set<Long> lost = new HashSet<>();
    for (Step step : steps) {
      step.all(Lost.class).forEach(entry -> lost.add(entry.message()));
    }
    for (Step step : steps) {
      for (Sent sent : step.all(Sent.class)) {
        if (sent.time() == at && sent.from().equals(from) && sent.to().equals(to)) {
          OptionalLong arrives =
              lost.contains(sent.message())
                  ? OptionalLong.empty()
                  : OptionalLong.of(arrivals.getOrDefault(sent.message(), at));
          parcels.add(new Parcel(sent.message(), sent.type(), arrives));
        }
      }
    }
    return new Sending(from, to, at, parcels, false);
  }

  /** Is it about the same messages? */
  boolean isSame(Sending other) {
    return from.equals(other.from) && to.equals(other.to) && at == other.at;
  }

  /** The same, with one message lost. */
  Sending losing(long number) {
    return with(number, OptionalLong.empty(), hurried);
  }

  /** The same, with one message that comes earlier. */
  Sending hurrying(long number, long arrival) {
    return with(number, OptionalLong.of(arrival), true);
  }

  /** The same, whose link is already known to be faster. */
  Sending hurriedLike(Sending earlier) {
    return new Sending(from, to, at, parcels, earlier.hurried);
  }

  private Sending with(long number, OptionalLong arrival, boolean faster) {
    List<Parcel> others =
        parcels.stream()
            .map(each -> each.number() == number ? new Parcel(number, each.type(), arrival) : each)
            .toList();
    return new Sending(from, to, at, others, faster);
  }

  /** What makes the network do so, to begin at the moment of sending. */
  List<Effect> effects() {
    List<Effect> effects = new ArrayList<>();
    if (hurried) {
      effects.add(pace(Duration.ofNanos(fastest() - at)));
    }
    for (int i = 0; i < parcels.size(); i++) {
      String type = parcels.get(i).type();
      // The first message of a type meets its first fault, so those before one with a fault need
      // one.
      if (parcels.stream().skip(i).anyMatch(each -> each.type().equals(type) && isOdd(each))) {
        effects.add(fault(parcels.get(i)));
      }
    }
    return effects;
  }

  /** Does it need a fault of its own? */
  private boolean isOdd(Parcel parcel) {
    return parcel.arrives().isEmpty() || lateness(parcel) > 0;
  }

  private long lateness(Parcel parcel) {
    return hurried ? parcel.arrives().orElse(at) - fastest() : 0;
  }

  private long fastest() {
    return parcels.stream().flatMapToLong(each -> each.arrives().stream()).min().orElse(at);
  }

  private Effect fault(Parcel parcel) {
    Fate fate =
        parcel.arrives().isEmpty()
            ? new Fate.Drop()
            : new Fate.Delay(Duration.ofNanos(lateness(parcel)));
    return new Effect.MessageFault(fate, List.of(from), List.of(to), Optional.of(parcel.type()), 1);
  }

  private Effect pace(Duration latency) {
    return new Effect.Noise(
        List.of(from),
        List.of(to),
        Optional.of(new Distribution.Constant(latency)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
