package dev.faultline.debugger;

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

/** Prints the chain of causes of an event, back to the start or to a scheduled event. */
final class CausalChainPrinter {
  /** The most causes that one {@code why} command prints. */
  private static final int MAX_LINKS = 10;

  private final DebuggedRun debugged;
  private final EventPrinter printer;
  private final Map<Long, DebuggerStep> cachedSteps = new HashMap<>();

  CausalChainPrinter(DebuggedRun debugged, EventPrinter printer) {
    this.debugged = debugged;
    this.printer = printer;
  }

  void print(long number) {
    long next = number;
    int links = 0;
    Set<NodeId> shown = new HashSet<>();
    while (next > 0 && links < MAX_LINKS) {
      Handled event = event(next);
      printer.print(event, step(next));
      long cause = causeBeforeRepeats(event);
      shown.add(event.node());
      for (Handled start : restarts(event, shown)) {
        printer.printFaint(
            "(meanwhile " + start.node() + " crashed and started again, #" + start.id() + ")");
      }
      printer.printFaint(cause == event.cause() ? link(event) : "and has repeated ever since");
      next = cause;
      links++;
    }
    if (next > 0) {
      printer.printFaint("event " + next + "; 'why #" + next + "' continues from there");
    }
  }

  /**
   * Returns the restarts of these nodes between an event and its cause, which may have lost state.
   * Returns none for a timer event, which restarts of other nodes do not affect.
   */
  private List<Handled> restarts(Handled event, Set<NodeId> nodes) {
    if (event.cause() == 0 || event.kind() == EventKind.TIMER) {
      return List.of();
    }
    // Iterate backwards, because a lookup also caches the preceding steps.
    return LongStream.iterate(event.id() - 1, id -> id > event.cause(), id -> id - 1)
        .mapToObj(this::event)
        .filter(each -> each.kind() == EventKind.START && each.time() > 0)
        .filter(each -> nodes.contains(each.node()))
        .toList();
  }

  /**
   * Returns the number of the event that caused this one. For a periodic timer, it skips earlier
   * firings that reported no facts.
   */
  private long causeBeforeRepeats(Handled event) {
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
        .orElseThrow(() -> new CommandException("there is no event " + number + " so far"));
  }

  private DebuggerStep step(long number) {
    if (!cachedSteps.containsKey(number)) {
      // Most causes are among the cached steps; the others need another replay.
      for (DebuggerStep step : debugged.stepsUpTo(number)) {
        step.events().forEach(event -> cachedSteps.put(event.id(), step));
      }
    }
    return cachedSteps.getOrDefault(number, new DebuggerStep(new ArrayList<>()));
  }

  /** Returns the phrase that links an event to its cause. */
  private static String link(Handled event) {
    if (event.cause() == 0) {
      return event.kind() == EventKind.START ? "as the run began" : "as scheduled by the scenario";
    }
    return switch (event.kind()) {
      case MESSAGE -> "which " + event.peer().map(Object::toString).orElse("it") + " sent in";
      case TIMER -> "which was set in";
      case SYNC, SYNC_FAILED -> "which was begun in";
      case START, OPERATION, FAULT, FAULT_END -> "because of";
    };
  }
}
