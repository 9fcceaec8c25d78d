package dev.faultline.campaign.search;

import dev.faultline.random.KeyedRandom;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.random.RandomnessOverrides.Salt;
import dev.faultline.scenario.Scenario;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Mutates one aspect of a scenario. */
final class ScenarioMutator {
  private enum Change {
    /** Replaces the seed, and so all random draws. */
    SEED,
    /** Changes the random draws from a random time on. */
    FUTURE,
    NETWORK,
    DISK,
    CLOCKS,
    FAULTS
  }

  /** The mutations that are valid even if the two scenarios have different nodes. */
  private static final List<Change> FOR_ANY_NODES = List.of(Change.SEED, Change.FUTURE);

  private static final List<Change> FOR_SAME_NODES = List.of(Change.values());

  private ScenarioMutator() {}

  /**
   * Returns a scenario that differs from its parent in one aspect.
   *
   * @param other supplies the new seed; if it has the same servers and client count as the parent,
   *     it may instead supply the network, disks, clocks or faults
   */
  static Scenario of(Scenario parent, Scenario other, KeyedRandom random) {
    List<Change> changes = haveSameNodes(parent, other) ? FOR_SAME_NODES : FOR_ANY_NODES;
    Change change = changes.get(random.nextInt(changes.size()));
    return parent.edited(draft -> {
      switch (change) {
        case SEED -> {
          draft.seed = other.seed();
          draft.randomness = Optional.empty();
        }
        case FUTURE -> draft.randomness = Optional.of(reseedFromRandomTime(parent, random));
        case NETWORK -> draft.network = other.network();
        case DISK -> draft.disk = other.disk();
        case CLOCKS -> draft.clocks = other.clocks();
        case FAULTS -> {
          // Faults must start before the run ends, so the duration is copied with them.
          draft.duration = other.duration();
          draft.faults = other.faults();
        }
      }
    });
  }

  private static boolean haveSameNodes(Scenario one, Scenario other) {
    return one.system().nodes().equals(other.system().nodes())
        && one.system().spares().equals(other.system().spares())
        && clients(one) == clients(other);
  }

  private static int clients(Scenario scenario) {
    return scenario.workload().map(WorkloadSettings::clients).orElse(0);
  }

  /**
   * Reseeds the parent's random draws from a random time on, by adding a salt at that time. Later
   * salts are dropped, because the run that they led to no longer happens.
   */
  private static RandomnessOverrides reseedFromRandomTime(Scenario parent, KeyedRandom random) {
    RandomnessOverrides chance = parent.randomness().orElse(RandomnessOverrides.PLAIN);
    Duration from = Duration.ofNanos(random.nextLong(parent.duration().toNanos()));
    Stream<Salt> earlier = chance.salts().stream().filter(salt -> salt.from().compareTo(from) < 0);
    List<Salt> salts =
        Stream.concat(earlier, Stream.of(new Salt(from, random.nextLong()))).toList();
    return new RandomnessOverrides(salts, chance.priorities(), List.of());
  }
}
