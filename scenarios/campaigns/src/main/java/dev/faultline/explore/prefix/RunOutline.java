package dev.faultline.explore.prefix;

import dev.faultline.scenario.ExploreSection;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.StructuralHash;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The first events of a run, in a form that can be compared, and what follows from them. */
final class RunOutline implements TraceListener {
  private final long lastEvent;
  private final long lastTime;
  private final List<Event> events = new ArrayList<>();
  private final List<PlannedOperation> operations = new ArrayList<>();
  private int further;
  private boolean isPast;

  /** How many copies of each message of the first events arrive or get lost in the whole run. */
  private final Map<Long, Integer> copies = new HashMap<>();

  /**
   * @param isHandler whether it is a handler of a server or client
   * @param trigger a hash of its kind and type
   * @param contents a hash of its message or operation, and of the messages and facts that it emits
   */
  record Event(
      long number, long time, NodeId node, boolean isHandler, long trigger, long contents) {
    boolean hasTriggerOf(Event other) {
      return time == other.time && node.equals(other.node) && trigger == other.trigger;
    }

    boolean isRepeatedBy(Event other) {
      return hasTriggerOf(other) && contents == other.contents;
    }

    Event with(long content) {
      return new Event(number, time, node, isHandler, trigger, Hash.combine(contents, content));
    }
  }

  /** Keeps the events up to a number, and any further ones up to a time. */
  RunOutline(long lastEvent, long lastTime) {
    this.lastEvent = lastEvent;
    this.lastTime = lastTime;
  }

  List<Event> events() {
    return events;
  }

  /** Returns the operations of the first events, and some of those that follow. */
  List<PlannedOperation> operations() {
    return operations;
  }

  int copies(long message) {
    return copies.getOrDefault(message, 0);
  }

  @Override
  public void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    isPast = event > lastEvent && time > lastTime;
    boolean isHandler =
        kind != EventKind.FAULT
            && kind != EventKind.FAULT_END
            && !node.equals(Simulation.ADMINISTRATOR);
    if (!isPast) {
      long trigger = Hash.combine(Hash.of(kind.name()), type.key());
      events.add(new Event(event, time, node, isHandler, trigger, 0));
      add(isHandler ? content : null);
    }
    if (isHandler
        && kind == EventKind.OPERATION
        && content instanceof Record operation
        && (!isPast || further++ < ExploreSection.MAX_COUNT)) {
      operations.add(new PlannedOperation(Duration.ofNanos(time), node, operation));
    }
    copies.computeIfPresent(message, (number, count) -> count + 1);
  }

  private void add(@Nullable Object effect) {
    if (!isPast && effect != null) {
      events.add(events.removeLast().with(hash(effect)));
    }
  }

  /** A run needs no hash of its messages, so a protocol may send some that have none. */
  private static long hash(Object effect) {
    try {
      return StructuralHash.of(effect);
    } catch (IllegalArgumentException unhashable) {
      return Hash.of(effect.getClass().getName());
    }
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    add(fact.fact());
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    add(content);
    if (!isPast) {
      copies.put(number, 0);
    }
  }

  @Override
  public void lost(TraceEntry.Lost message) {
    copies.computeIfPresent(message.message(), (number, count) -> count + 1);
  }

  @Override
  public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {}
}
