package dev.faultline.cli.debug;

import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/** What led to an event, back to something that the run did not cause. */
final class Causes {
  /** So many links are read at a time. */
  private static final int LINKS = 10;

  private final Explorer explorer;
  private final Narrator narrator;
  private final Map<Long, Step> known = new HashMap<>();

  Causes(Explorer explorer, Narrator narrator) {
    this.explorer = explorer;
    this.narrator = narrator;
  }

  /** Tells it, the event first. */
  void tell(long number) {
    long next = number;
    int links = 0;
    Set<NodeId> told = new HashSet<>();
    while (next > 0 && links < LINKS) {
      Handled event = event(next);
      narrator.tell(event, step(next));
      long cause = beforeRepeats(event);
      told.add(event.node());
      restarts(event, told)
          .forEach(start ->
              narrator.aside(
                  "(meanwhile "
                      + start.node()
                      + " crashed and started again, #"
                      + start.id()
                      + ")"));
      narrator.aside(cause == event.cause() ? link(event) : "as it has done ever since");
      next = cause;
      links++;
    }
    if (next > 0) {
      narrator.aside("event " + next + "; 'why #" + next + "' goes on from there");
    }
  }

  /**
   * Nodes that started again between an event and its cause, and may have forgotten something.
   * While a timer runs, any node may do so without a bearing on it.
   */
  private List<Handled> restarts(Handled event, Set<NodeId> nodes) {
    if (event.cause() == 0 || event.kind() == EventKind.TIMER) {
      return List.of();
    }
    // Backwards, as steps are looked up with those before them.
    return LongStream.iterate(event.id() - 1, id -> id > event.cause(), id -> id - 1)
        .mapToObj(this::event)
        .filter(each -> each.kind() == EventKind.START && each.time() > 0)
        .filter(each -> nodes.contains(each.node()))
        .toList();
  }

  /**
   * Its cause, but for a timer that set itself each time it fired and did nothing worth telling.
   */
  private long beforeRepeats(Handled event) {
    long cause = event.cause();
    while (event.kind() == EventKind.TIMER && cause > 0) {
      Handled earlier = event(cause);
      boolean same = earlier.kind() == EventKind.TIMER && earlier.type().equals(event.type());
      if (!same || !step(cause).all(Reported.class).isEmpty()) {
        break;
      }
      cause = earlier.cause();
    }
    return cause;
  }

  private Handled event(long number) {
    return step(number).events().stream()
        .filter(event -> event.id() == number)
        .findFirst()
        .orElseThrow(() -> new Mistake("there is no event " + number + " so far"));
  }

  private Step step(long number) {
    if (!known.containsKey(number)) {
      // Most causes are among the steps before; for others the run is looked at once more.
      for (Step step : explorer.stepsUpTo(number)) {
        step.events().forEach(event -> known.put(event.id(), step));
      }
    }
    return known.getOrDefault(number, new Step(new ArrayList<>()));
  }

  /** How an event hangs on its cause. */
  private static String link(Handled event) {
    if (event.cause() == 0) {
      return event.kind() == EventKind.START ? "as the run began" : "as the scenario has it";
    }
    return switch (event.kind()) {
      case MESSAGE -> "which " + event.peer().map(Object::toString).orElse("it") + " sent in";
      case TIMER -> "which was set in";
      case SYNC, SYNC_FAILED -> "which was begun in";
      case START, OPERATION, FAULT, FAULT_END -> "because of";
    };
  }
}
