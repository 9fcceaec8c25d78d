package dev.faultline.campaign.search;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.random.KeyedRandom;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Hash;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Probabilistic concurrency testing (PCT): the delays in each run follow random priorities, which
 * change at a few random times (change points).
 *
 * <p>Source: Burckhardt, Kothari, Musuvathi and Nagarakatte, "A Randomized Scheduler with
 * Probabilistic Guarantees of Finding Bugs", ASPLOS 2010. A bug of depth d needs d - 1 change
 * points; most bugs are shallow.
 */
record PctStrategy(LongFunction<Scenario> swarm) implements Strategy {
  private static final int MAX_CHANGE_POINTS = 4;
  private static final long RANDOM_KEY = Hash.of("pct");

  @Override
  public Trial next(long seed) {
    Scenario drawn = swarm.apply(seed);
    KeyedRandom random = new KeyedRandom(Hash.combine(RANDOM_KEY, seed));
    long salt = random.nextLong();
    int depth = random.nextInt(MAX_CHANGE_POINTS + 1);
    long length = drawn.duration().toNanos();
    List<Duration> changes =
        Stream.generate(() -> Duration.ofNanos(random.nextLong(length))).limit(depth).toList();
    RandomnessOverrides chance =
        new RandomnessOverrides(
            List.of(), Optional.of(new RandomnessOverrides.Priorities(salt, changes)), List.of());
    return Trial.of(drawn.edited(draft -> draft.randomness = Optional.of(chance)));
  }

  @Override
  public boolean isStateless() {
    return true;
  }

  @Override
  public void learn(Trial trial, SeedRun run) {}
}
