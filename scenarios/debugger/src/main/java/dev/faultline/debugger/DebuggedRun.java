package dev.faultline.debugger;

import dev.faultline.history.Operation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.InFlightMessage;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * A run that the user can modify. Each change becomes a fault in the scenario, which is then
 * replayed to the same position, so no other state needs saving.
 */
final class DebuggedRun implements AutoCloseable {
  /** How many events before a send are searched for other sends at the same virtual time. */
  private static final int MAX_SIMULTANEOUS = 1000;

  private final Scenario original;
  private final Protocols protocols;
  private final Duration hangTimeout;
  private UserInterventions edits = UserInterventions.NONE;
  private volatile RunCursor cursor;

  DebuggedRun(Scenario original, Protocols protocols, Duration hangTimeout) {
    this.original = original;
    this.protocols = protocols;
    this.hangTimeout = hangTimeout;
    this.cursor = new RunCursor(original, protocols, hangTimeout);
  }

  /** Returns the cursor that navigates the run without changing it. */
  RunCursor cursor() {
    return cursor;
  }

  /** Returns the run, paused at the current position. */
  PausableRun here() {
    return cursor.here();
  }

  /** Returns the scenario with the user's changes. */
  Scenario scenario() {
    return edits.in(original);
  }

  /** Returns the result of running to the end without further changes. The cursor stays. */
  RunResult finalResult() {
    return cursor.inspectAt(Long.MAX_VALUE, StopCondition.NEVER, run -> run.result().orElseThrow());
  }

  /** Returns the scenario with the user's changes as YAML, given the result of running it. */
  String yaml(RunResult end) {
    Scenario kept =
        scenario()
            .edited(draft ->
                draft.recorded = draft.recorded.map(old -> old.withFingerprint(end.fingerprint())));
    String text = new ScenarioWriter(protocols).printBriefly(kept);
    try {
      new ScenarioLoader(protocols).parse(text, kept.name(), List.of());
    } catch (ScenarioException invalid) {
      throw new CommandException("not saved, because it would not load: " + invalid.getMessage());
    }
    return text;
  }

  void crash(NodeId node) {
    requireNoSchedule();
    if (!isUp(node)) {
      throw new CommandException(node + " is already down");
    }
    long now = faultTime();
    change(
        edits.and(new UserIntervention.Stopped(node, now)),
        now,
        run -> !run.isUp(node),
        "cannot crash " + node + ": it is still up after the fault");
  }

  void restart(NodeId node) {
    requireNoSchedule();
    if (isUp(node)) {
      throw new CommandException(node + " is up; 'crash " + node + "' stops it");
    }
    long now = faultTime();
    UserInterventions crashed =
        edits.isDown(node) ? edits : edits.and(new UserIntervention.Stopped(node, now));
    long later = edits.isDown(node) ? now : now + 1;
    change(
        crashed.and(new UserIntervention.Started(node, later)),
        later,
        run -> run.isUp(node),
        "a fault of the scenario keeps " + node + " down");
  }

  private void requireNoSchedule() {
    if (original.schedule().isPresent()) {
      throw new CommandException("the schedule decides what happens; edit its steps in the file");
    }
  }

  private boolean isUp(NodeId node) {
    return here().query(run -> run.isUp(node));
  }

  void drop(InFlightMessage flight) {
    requireNoSchedule();
    cursor.requireMore();
    redirect(batch(flight).dropping(flight.sent()), flight, here().time());
  }

  /** Delivers a message now, ahead of all events scheduled for later. */
  void deliver(InFlightMessage flight) {
    requireNoSchedule();
    if (flight.arrives() <= here().time()) {
      // No fault is needed, nor could one bring it earlier.
      cursor.resume(StopCondition.atTime(here().time()));
      return;
    }
    long now = Math.min(faultTime(), flight.arrives());
    redirect(batch(flight).deliveringAt(flight.sent(), now), flight, now);
  }

  private void redirect(MessageBatch batch, InFlightMessage flight, long until) {
    change(
        edits.and(new UserIntervention.Redirected(batch, here().time())),
        until,
        run -> run.inFlight().stream().noneMatch(each -> each.sent() == flight.sent()),
        "no fault can do that to message "
            + flight.sent()
            + " alone: its link preserves order, or another fault takes precedence");
  }

  /** Returns the messages in flight, ordered by arrival time. */
  List<InFlightMessage> inFlight() {
    return here().query(Simulation::inFlight);
  }

  /** Parses a message number and returns that message, which must be in flight. */
  InFlightMessage flight(DebuggerCommandArguments words) {
    String what = "the number of a message; 'inflight' lists them";
    long number = DebuggerCommandArguments.count(words.next(what), what);
    words.end();
    return inFlight().stream()
        .filter(flight -> flight.sent() == number)
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "message " + number + " is not in flight; 'inflight' lists those that are"));
  }

  /** Returns the retained steps up to an event, without moving the cursor. */
  List<DebuggerStep> stepsUpTo(long event) {
    return cursor.inspectAt(
        event - RecentStepBuffer.MAX_STEPS,
        StopCondition.atEvent(event, RecentStepBuffer.MAX_STEPS),
        PausableRun::steps);
  }

  /** Returns the event that completed an operation, if any, without moving the cursor. */
  OptionalLong completionEvent(Operation operation) {
    return cursor
        .inspectAt(0, StopCondition.atTime(operation.completed()), PausableRun::steps)
        .stream()
        .filter(step -> step.ended().contains(operation.id()))
        .mapToLong(step -> step.events().getLast().id())
        .findFirst();
  }

  /** Returns the batch in which a message was sent. */
  private MessageBatch batch(InFlightMessage flight) {
    MessageBatch batch =
        cursor.inspectAt(
            flight.event() - MAX_SIMULTANEOUS,
            StopCondition.atEvent(flight.event(), MAX_SIMULTANEOUS),
            past -> batch(flight, past));
    return edits.earlierVersionOf(batch).map(batch::expeditedLike).orElse(batch);
  }

  private static MessageBatch batch(InFlightMessage flight, PausableRun past) {
    long at = past.time();
    List<DebuggerStep> steps = new ArrayList<>(past.steps());
    past.resume(StopCondition.atTime(at));
    if (past.events() > flight.event()) {
      steps.addAll(past.steps());
    }
    Map<Long, Long> arrivals = new HashMap<>();
    past.query(Simulation::inFlight)
        .forEach(each -> arrivals.putIfAbsent(each.sent(), each.arrives()));
    return MessageBatch.of(flight.from(), flight.to(), at, steps, arrivals);
  }

  /** Returns the virtual time for a new fault: one nanosecond after the last event. */
  private long faultTime() {
    cursor.requireMore();
    long faultTime = here().time() + 1;
    if (faultTime >= original.duration().toNanos()) {
      throw new CommandException("the fault phase is over, so no more faults can be injected");
    }
    return faultTime;
  }

  /** Undoes the user's last change. */
  void undo() {
    if (edits.all().isEmpty()) {
      throw new CommandException("there is nothing to undo");
    }
    UserInterventions fewer = edits.withoutLast();
    long time = here().time();
    RunCursor other = new RunCursor(fewer.in(original), protocols, hangTimeout);
    other.goToTime(Math.min(time, edits.all().getLast().when()));
    replace(other, fewer);
  }

  /**
   * Replaces the user's changes: replays the run with the new ones up to the current position, and
   * then on to {@code until}, in virtual nanoseconds.
   *
   * @param worked tests whether the change had the intended effect
   * @param refusal the error message if the change had no such effect, or altered earlier events
   */
  private void change(
      UserInterventions others, long until, Predicate<Simulation> worked, String refusal) {
    long time = here().time();
    long event = here().events() + others.eventsUpTo(time) - edits.eventsUpTo(time);
    RunCursor other = new RunCursor(others.in(original), protocols, hangTimeout);
    boolean good = false;
    try {
      other.goTo(event);
      good = latest(other).equals(latest(cursor));
      if (good && until > time) {
        other.resume(StopCondition.atTime(until));
      }
      good = good && other.here().query(worked::test);
    } finally {
      if (!good) {
        other.close();
      }
    }
    if (!good) {
      throw new CommandException(refusal);
    }
    replace(other, others);
  }

  private void replace(RunCursor other, UserInterventions others) {
    cursor.close();
    cursor = other;
    edits = others;
  }

  /** Returns the last event without its number and cause, which added faults may shift. */
  private static Optional<Handled> latest(RunCursor cursor) {
    List<DebuggerStep> steps = cursor.here().steps();
    if (steps.isEmpty()) {
      return Optional.empty();
    }
    Handled last = steps.getLast().events().getLast();
    return Optional.of(
        new Handled(
            0,
            last.time(),
            last.kind(),
            last.node(),
            last.peer(),
            last.type(),
            last.content(),
            0,
            last.message()));
  }

  @Override
  public void close() {
    cursor.close();
  }
}
