package dev.faultline.cli.debug;

import dev.faultline.history.Operation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.simulation.Flight;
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
 * A run that somebody takes other ways than its own. Whatever is done becomes a fault of the
 * scenario, which is then run again to the same place: there is no other state to save.
 */
final class Explorer implements AutoCloseable {
  /** More events than that at one moment before a message is sent would be odd. */
  private static final int TOGETHER = 1000;

  private final Scenario original;
  private final Protocols protocols;
  private final Duration patience;
  private Deeds deeds = Deeds.NONE;
  private volatile Track track;

  /**
   * @param patience how long code may work or wait without an event
   */
  Explorer(Scenario original, Protocols protocols, Duration patience) {
    this.original = original;
    this.protocols = protocols;
    this.patience = patience;
    this.track = new Track(original, protocols, patience);
  }

  /** Where the run is, and the ways from there that are its own. */
  Track track() {
    return track;
  }

  /** The run, where it stands. */
  HeldRun here() {
    return track.here();
  }

  /** The scenario that leads here. */
  Scenario scenario() {
    return deeds.in(original);
  }

  /** How the run ends from here, if nobody does anything more. */
  RunResult end() {
    return track.elsewhere(Long.MAX_VALUE, Stop.NEVER, run -> run.result().orElseThrow());
  }

  /**
   * The scenario that leads here, in YAML.
   *
   * @param end of its run
   */
  String text(RunResult end) {
    Scenario kept =
        scenario()
            .edited(draft ->
                draft.recorded = draft.recorded.map(old -> old.withFingerprint(end.fingerprint())));
    return new ScenarioWriter(protocols).printBriefly(kept);
  }

  /** Stops a node. */
  void crash(NodeId node) {
    if (!isUp(node)) {
      throw new Mistake(node + " is down");
    }
    long now = soon();
    change(deeds.and(new Deed.Stopped(node, now)), now, run -> !run.isUp(node), node + " goes on");
  }

  /** Starts a node that is down. */
  void restart(NodeId node) {
    if (isUp(node)) {
      throw new Mistake(node + " is up; 'crash " + node + "' stops it");
    }
    long now = soon();
    Deeds held = deeds.isDown(node) ? deeds : deeds.and(new Deed.Stopped(node, now));
    long later = deeds.isDown(node) ? now : now + 1;
    change(
        held.and(new Deed.Started(node, later)),
        later,
        run -> run.isUp(node),
        "a fault of the scenario keeps " + node + " down");
  }

  private boolean isUp(NodeId node) {
    return here().ask(run -> run.isUp(node));
  }

  /** Loses a message that is on its way. */
  void drop(Flight flight) {
    track.requireMore();
    redirect(sending(flight).losing(flight.sent()), flight, here().time());
  }

  /** Delivers a message before everything that is not due yet. */
  void deliver(Flight flight) {
    if (flight.arrives() <= here().time()) {
      // No fault is needed, nor could one bring it earlier.
      track.goOn(Stop.atTime(here().time()));
      return;
    }
    long now = Math.min(soon(), flight.arrives());
    redirect(sending(flight).hurrying(flight.sent(), now), flight, now);
  }

  private void redirect(Sending sending, Flight flight, long until) {
    change(
        deeds.and(new Deed.Redirected(sending, here().time())),
        until,
        run -> run.inFlight().stream().noneMatch(each -> each.sent() == flight.sent()),
        "no fault can do that to message "
            + flight.sent()
            + " alone: its link keeps the order, or another fault decides");
  }

  /** The messages on their way, by arrival. */
  List<Flight> inFlight() {
    return here().ask(Simulation::inFlight);
  }

  /** The message on its way whose number comes next. */
  Flight flight(Words words) {
    String what = "the number of a message; 'inflight' lists them";
    long number = Words.count(words.next(what), what);
    words.end();
    return inFlight().stream()
        .filter(flight -> flight.sent() == number)
        .findFirst()
        .orElseThrow(() ->
            new Mistake(
                "message " + number + " is not on its way; 'inflight' lists those that are"));
  }

  /** The last steps up to an event, as many as are kept; the run stays where it is. */
  List<Step> stepsUpTo(long event) {
    return track.elsewhere(event - StepLog.KEPT, Stop.atEvent(event, StepLog.KEPT), HeldRun::steps);
  }

  /** The event in which an operation ended, if it did in one; the run stays where it is. */
  OptionalLong ending(Operation operation) {
    return track.elsewhere(0, Stop.atTime(operation.completed()), HeldRun::steps).stream()
        .filter(step -> step.ended().contains(operation.id()))
        .mapToLong(step -> step.events().getLast().id())
        .findFirst();
  }

  /** What was sent together with a message. */
  private Sending sending(Flight flight) {
    Sending sending =
        track.elsewhere(
            flight.event() - TOGETHER,
            Stop.atEvent(flight.event(), TOGETHER),
            past -> sending(flight, past));
    return deeds.about(sending).map(sending::hurriedLike).orElse(sending);
  }

  private static Sending sending(Flight flight, HeldRun past) {
    long at = past.time();
    List<Step> steps = new ArrayList<>(past.steps());
    past.goOn(Stop.atTime(at));
    if (past.events() > flight.event()) {
      steps.addAll(past.steps());
    }
    Map<Long, Long> arrivals = new HashMap<>();
    past.ask(Simulation::inFlight)
        .forEach(each -> arrivals.putIfAbsent(each.sent(), each.arrives()));
    return Sending.of(flight.from(), flight.to(), at, steps, arrivals);
  }

  /** The first moment at which a fault comes after everything that has happened. */
  private long soon() {
    track.requireMore();
    long soon = here().time() + 1;
    if (soon >= original.duration().toNanos()) {
      throw new Mistake("the faults are over, and nothing can be done by hand any more");
    }
    return soon;
  }

  /** Takes back the last thing that was done. */
  void undo() {
    if (deeds.all().isEmpty()) {
      throw new Mistake("nothing was done by hand");
    }
    Deeds fewer = deeds.withoutLast();
    long time = here().time();
    Track other = new Track(fewer.in(original), protocols, patience);
    other.goToTime(Math.min(time, deeds.all().getLast().when()));
    replace(other, fewer);
  }

  /**
   * Runs again with other deeds, up to here and a little further.
   *
   * @param until virtual nanoseconds
   * @param worked did it do what was wanted?
   * @param refusal what to say when it did not, or changed what had been before
   */
  private void change(Deeds others, long until, Predicate<Simulation> worked, String refusal) {
    long time = here().time();
    long event = here().events() + others.eventsUpTo(time) - deeds.eventsUpTo(time);
    Track other = new Track(others.in(original), protocols, patience);
    boolean good = false;
    try {
      other.goTo(event);
      good = latest(other).equals(latest(track));
      if (good && until > time) {
        other.goOn(Stop.atTime(until));
      }
      good = good && other.here().ask(worked::test);
    } finally {
      if (!good) {
        other.close();
      }
    }
    if (!good) {
      throw new Mistake(refusal);
    }
    replace(other, others);
  }

  private void replace(Track other, Deeds others) {
    track.close();
    track = other;
    deeds = others;
  }

  /** The last event, without its number and what caused it: both may be shifted. */
  private static Optional<Handled> latest(Track track) {
    List<Step> steps = track.here().steps();
    return steps.isEmpty()
        ? Optional.empty()
        : Optional.of(steps.getLast().events().getLast())
            .map(event ->
                new Handled(
                    0,
                    event.time(),
                    event.kind(),
                    event.node(),
                    event.peer(),
                    event.type(),
                    event.content(),
                    0,
                    event.message()));
  }

  @Override
  public void close() {
    track.close();
  }
}
