package dev.faultline.random;

import dev.faultline.values.About;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Overrides of the random draws that a run's seed would produce. A search strategy generates them
 * and the scenario file stores them, so that the run can be replayed.
 */
public record RandomnessOverrides(
    @About("Forks of the run: each changes the random draws from a given time on.")
        List<Salt> salts,
    @About("Gives each link and server a fixed speed within its declared distribution.")
        Optional<Priorities> priorities,
    @About("Forks after an event, which also redraw operations and repeated faults.")
        List<EventFork> forks) {
  /** No overrides: the seed alone determines every draw. */
  public static final RandomnessOverrides PLAIN =
      new RandomnessOverrides(List.of(), Optional.empty(), List.of());

  public RandomnessOverrides {
    salts = salts.stream().sorted(Comparator.comparing(Salt::from)).toList();
    forks = List.copyOf(forks);
  }

  /** Returns a copy that has these forks after its own. */
  public RandomnessOverrides withForks(List<EventFork> more) {
    return new RandomnessOverrides(
        salts, priorities, Stream.concat(forks.stream(), more.stream()).toList());
  }

  /**
   * A fork of a run: changes all random draws from a given time on; see {@link ForkedRandomSource}.
   */
  public record Salt(
      @About("The time from which the random draws change.") Duration from,
      @About("Any integer; selects the new random draws.") long salt) {}

  /** Gives each link and server a random speed that changes only at the given times (PCT). */
  public record Priorities(
      @About("Any integer; selects the speeds.") long salt,
      @About("The times at which a quarter of the links and servers change speed.")
          List<Duration> changes) {
    public Priorities {
      changes = changes.stream().sorted().toList();
    }
  }

  /**
   * Returns the source of randomness for a run.
   *
   * @param seed the seed of the run
   * @param end the end of the fault phase; priorities do not apply to the recovery phase, whose
   *     bounds assume unbiased draws
   */
  public Choices choices(long seed, Duration end) {
    Choices source = new KeyedRandomSource(seed);
    for (Salt salt : salts) {
      source = new ForkedRandomSource(source, salt.from().toNanos(), salt.salt());
    }
    return priorities.isPresent()
        ? new PctRandomSource(source, priorities.get(), end.toNanos())
        : source;
  }
}
