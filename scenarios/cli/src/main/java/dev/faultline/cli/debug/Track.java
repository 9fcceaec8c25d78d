package dev.faultline.cli.debug;

import dev.faultline.cli.terminal.Figures;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Where somebody is in a run, and the ways from there. To go back is to run again: from the start,
 * or from where another run of the same scenario stands.
 */
final class Track implements AutoCloseable {
  private final Protocols protocols;
  private final Duration patience;
  private final Scenario scenario;
  private final long beginning;
  private final Relays relays;
  private volatile HeldRun here;

  /**
   * Starts a run and stands at its beginning.
   *
   * @param patience how long code may work or wait without an event
   */
  Track(Scenario scenario, Protocols protocols, Duration patience) {
    this.scenario = scenario;
    this.protocols = protocols;
    this.patience = patience;
    this.here = start();
    this.beginning = here.events();
    this.relays = new Relays(this::start, Relays.APART, isOwn(protocols) ? Long.MAX_VALUE : 0);
  }

  /**
   * Is all code that runs a part of this program? Other code may print, end the process or never
   * return, which is for somebody who goes there to see.
   */
  private static boolean isOwn(Protocols protocols) {
    return Stream.concat(protocols.all().stream(), protocols.services().stream())
        .allMatch(part -> part.getClass().getClassLoader() == Track.class.getClassLoader());
  }

  private HeldRun start() {
    return new HeldRun(scenario, protocols, patience);
  }

  /** The run, where it stands. */
  HeldRun here() {
    return here;
  }

  /** Goes on. */
  void goOn(Stop stop) {
    requireMore();
    travel(stop);
  }

  /** Somebody looks around here; meanwhile other runs go where they may be wanted. */
  void rest() {
    relays.send(here.events());
  }

  /** The rest is over: the machine belongs to what comes now. */
  void rouse() {
    relays.halt();
  }

  /** Where code never returns, the run stands before it. */
  private void travel(Stop stop) {
    try {
      here.goOn(stop);
    } catch (Stuck stuck) {
      long before = stuck.hang().event() - 1;
      here = relays.take(HeldRun::events, before);
      here.goOn(Stop.atEvent(before));
      throw stuck;
    }
  }

  /** There is more to come. */
  void requireMore() {
    if (here.result().isPresent()) {
      throw new Mistake(
          "the run is over, with event "
              + here.events()
              + "; 'back' and 'goto' lead to earlier ones");
    }
  }

  /** Goes so many events back, or to the beginning. */
  void back(long count) {
    if (here.events() == beginning) {
      throw new Mistake("this is the beginning: the nodes have just started");
    }
    long first = here.steps().getLast().events().getFirst().id();
    goTo(Math.max(beginning, Math.min(here.events() - count, first - 1)));
  }

  /** Goes to the event of this number. */
  void goTo(long event) {
    long before = here.events();
    change(HeldRun::events, event);
    if (here.events() < event && here.result().isEmpty()) {
      travel(Stop.atEvent(event));
    }
    if (here.events() < event && here.result().isPresent()) {
      long last = here.events();
      goTo(before);
      throw new Mistake("there is no event " + event + "; the run ends with event " + last);
    }
  }

  /** Goes to a moment: what happens up to then has happened. */
  void goToTime(long nanos) {
    long before = here.events();
    change(HeldRun::time, nanos);
    if (here.result().isEmpty()) {
      travel(Stop.atTime(nanos));
    }
    if (here.result().isPresent() && here.time() < nanos) {
      long end = here.time();
      goTo(before);
      throw new Mistake(
          "there is nothing at "
              + Figures.moment(nanos)
              + "; the run ends at "
              + Figures.moment(end));
    }
    if (here.steps().isEmpty()) {
      // Nothing happened for so long that the last event was not told.
      goTo(here.events());
    }
  }

  private void change(ToLongFunction<HeldRun> measure, long target) {
    relays.give(here);
    here = relays.take(measure, target);
  }

  /**
   * Looks at the run somewhere else; it stays where it is.
   *
   * @param from what happens after this event may be of interest
   * @param to the place to look at
   */
  <T> T elsewhere(long from, Stop to, Function<HeldRun, T> look) {
    HeldRun other = relays.take(HeldRun::events, from);
    other.goOn(to);
    T seen = look.apply(other);
    relays.give(other);
    return seen;
  }

  @Override
  public void close() {
    relays.close();
    here.close();
  }
}
