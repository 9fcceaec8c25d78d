package dev.faultline.debugger;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The user's position in a run. Moving back replays it, from the start or a standby run. */
final class RunCursor implements AutoCloseable {
  private final Protocols protocols;
  private final Duration hangTimeout;
  private final Scenario scenario;
  private final long beginning;
  private final StandbyRunPool standby;
  private volatile PausableRun here;

  /** Starts a run, paused at its beginning. */
  RunCursor(Scenario scenario, Protocols protocols, Duration hangTimeout) {
    this.scenario = scenario;
    this.protocols = protocols;
    this.hangTimeout = hangTimeout;
    this.here = start();
    this.beginning = here.events();
    this.standby =
        new StandbyRunPool(
            this::start, StandbyRunPool.SPACING, isBuiltIn(protocols) ? Long.MAX_VALUE : 0);
  }

  /**
   * Returns whether all protocols and services are built in. User code may print, exit or hang, so
   * standby runs must not execute it ahead of the user.
   */
  private static boolean isBuiltIn(Protocols protocols) {
    return Stream.concat(
            protocols.types().stream(), protocols.services().stream().map(Object::getClass))
        .allMatch(type -> type.getClassLoader() == RunCursor.class.getClassLoader());
  }

  private PausableRun start() {
    return new PausableRun(scenario, protocols, hangTimeout);
  }

  /** Returns the run, paused at the current position. */
  PausableRun here() {
    return here;
  }

  void resume(StopCondition stop) {
    requireMore();
    moveTo(stop);
  }

  /** Advances the standby runs in the background while the debugger waits for input. */
  void startPrefetch() {
    standby.startPrefetch(here.events());
  }

  /** Pauses the standby runs, to free the CPU for the next command. */
  void stopPrefetch() {
    standby.stopPrefetch();
  }

  /** Resumes the run. If code hangs, the cursor ends up just before the hanging event. */
  private void moveTo(StopCondition stop) {
    try {
      here.resume(stop);
    } catch (HungRunException stuck) {
      long before = stuck.hang().event() - 1;
      here = standby.take(PausableRun::events, before);
      here.resume(StopCondition.atEvent(before));
      throw stuck;
    }
  }

  /** Throws if the run has ended. */
  void requireMore() {
    if (here.result().isPresent()) {
      throw new CommandException(
          "the run ended with event " + here.events() + "; 'back' and 'goto' lead to earlier ones");
    }
  }

  /** Moves back by a number of events, at most to the beginning. */
  void back(long count) {
    if (here.events() == beginning) {
      throw new CommandException("cannot go back: this is the start of the run");
    }
    long first = here.steps().getLast().events().getFirst().id();
    goTo(Math.max(beginning, Math.min(here.events() - count, first - 1)));
  }

  void goTo(long event) {
    long before = here.events();
    switchToNearestRun(PausableRun::events, event);
    if (here.events() < event && here.result().isEmpty()) {
      moveTo(StopCondition.atEvent(event));
    }
    if (here.events() < event && here.result().isPresent()) {
      long last = here.events();
      goTo(before);
      throw new CommandException(
          "there is no event " + event + "; the run ends with event " + last);
    }
  }

  /** Moves to just after the last event at or before the given time. */
  void goToTime(long nanos) {
    long before = here.events();
    switchToNearestRun(PausableRun::time, nanos);
    if (here.result().isEmpty()) {
      moveTo(StopCondition.atTime(nanos));
    }
    if (here.result().isPresent() && here.time() < nanos) {
      long end = here.time();
      goTo(before);
      throw new CommandException(
          "there is nothing at "
              + NumberFormats.moment(nanos)
              + "; the run ends at "
              + NumberFormats.moment(end));
    }
    if (here.steps().isEmpty()) {
      // The last event was so long ago that it was not traced.
      goTo(here.events());
    }
  }

  private void switchToNearestRun(ToLongFunction<PausableRun> measure, long target) {
    standby.add(here);
    here = standby.take(measure, target);
  }

  /**
   * Applies a function to the run paused at {@code to}, without moving the cursor.
   *
   * @param from the number of the event after which the function may need the trace
   */
  <T> T inspectAt(long from, StopCondition to, Function<PausableRun, T> inspection) {
    PausableRun other = standby.take(PausableRun::events, from);
    other.resume(to);
    T seen = inspection.apply(other);
    standby.add(other);
    return seen;
  }

  @Override
  public void close() {
    standby.close();
    here.close();
  }
}
