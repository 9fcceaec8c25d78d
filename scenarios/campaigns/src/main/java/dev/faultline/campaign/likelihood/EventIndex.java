package dev.faultline.campaign.likelihood;

import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Prefix;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The time, the fingerprint and the kinds of random decision of each event of one run. */
final class EventIndex {
  private long[] times = new long[1024];

  /** The fingerprint after the event's queue entry; 0 if that entry has a later event too. */
  private long[] fingerprints = new long[times.length];

  /** A bit for each kind of {@link Decision}, by its ordinal. */
  private int[] decisions = new int[times.length];

  /** The last event whose queue entry is complete; -1 during the set-up. */
  private int logged = -1;

  private @Nullable Simulation simulation;

  /** Runs a scenario to its end, and logs its events. */
  RunResult run(Scenario scenario, Protocols protocols, SimulationStartListener listener) {
    SimulationFactory factory = new SimulationFactory(scenario, protocols, listener);
    RunSettings settings = factory.prepared().settings();
    Choices source =
        Prefix.choices(settings, () -> simulation == null ? 0 : simulation.now().toNanos());
    Simulation started =
        factory.start(
            Options.DEFAULT.choosing((decision, who, when, ordinal) -> {
              logDraw(decision);
              return source.bits(decision, who, when, ordinal);
            }));
    simulation = started;
    long[] entryTime = {0};
    started.beforeEach(next -> {
      logEntry(started, entryTime[0]);
      entryTime[0] = next;
    });
    RunResult result = started.run();
    logEntry(started, entryTime[0]);
    simulation = null;
    return result;
  }

  private void logEntry(Simulation running, long time) {
    int events = Math.toIntExact(running.events());
    if (events > logged) {
      reserve(events);
      Arrays.fill(times, logged + 1, events + 1, time);
      fingerprints[events] = running.fingerprint();
      logged = events;
    }
  }

  /** Attributes a draw to an event by the rule that forks use; the set-up counts as event 1. */
  private void logDraw(Decision decision) {
    int event = simulation == null ? 1 : Math.max(logged + 1, Math.toIntExact(simulation.events()));
    reserve(event);
    decisions[event] |= bit(decision);
  }

  private void reserve(int event) {
    if (event >= times.length) {
      times = Arrays.copyOf(times, 2 * event);
      fingerprints = Arrays.copyOf(fingerprints, 2 * event);
      decisions = Arrays.copyOf(decisions, 2 * event);
    }
  }

  @SuppressWarnings("EnumOrdinal") // The bits are never stored.
  private static int bit(Decision decision) {
    return 1 << decision.ordinal();
  }

  long time(long event) {
    return times[(int) event];
  }

  long lastEventAt(long time) {
    int event = logged;
    while (event > 0 && times[event] > time) {
      event--;
    }
    return event;
  }

  /** Returns the kinds of decision that an event may have drawn. */
  List<Decision> decisions(long event) {
    // The draws of the set-up are not told apart from those of the events at time 0.
    int drawn = decisions[(int) event] | (time(event) == 0 ? decisions[1] : 0);
    return Stream.of(Decision.values()).filter(kind -> (drawn & bit(kind)) != 0).toList();
  }

  PrefixCheck prefixCheck(Simulation fork, long lastShared) {
    return new PrefixCheck(fork, lastShared);
  }

  /** Compares the fingerprints of a fork with those of the logged run, up to the fork's event. */
  final class PrefixCheck {
    private final Simulation fork;
    private final long lastShared;
    private long seen;
    private long firstDifferent;

    private PrefixCheck(Simulation fork, long lastShared) {
      this.fork = fork;
      this.lastShared = lastShared;
    }

    /** Must be called before each queue entry. */
    void observe() {
      long events = fork.events();
      // The last entry is left out: the end of a run adds its open operations to the fingerprint.
      if (events > seen && events <= lastShared && events < logged && firstDifferent == 0) {
        seen = events;
        firstDifferent = fork.fingerprint() == fingerprints[(int) events] ? 0 : events;
      }
    }

    void verify() {
      if (firstDifferent > 0) {
        throw new LikelihoodAnalysis.DivergedException(firstDifferent);
      }
    }
  }
}
