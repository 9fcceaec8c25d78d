package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Describes how one kind of fault is parsed, generated, shrunk and compared with a fault budget.
 * Its {@link Effect} implements the fault itself.
 */
public interface FaultDescriptor<E extends Effect> {

  /** Returns the description for users. */
  String about();

  /** Returns the codec of the fault's keys. */
  Codec<E> codec(FaultCodecs codecs);

  /** Draws a random effect of this kind. */
  E draw(FaultParameterSource parameters, SeededRandom random);

  /** Returns how hard the fault is to understand, which shrinking minimizes; 0 for a crash. */
  long shrinkCost(E effect);

  /** Returns all weaker versions of a fault's effect, which shrinking tries in its place. */
  default Stream<E> milder(E effect) {
    return Stream.of();
  }

  /**
   * Returns whether faults of this kind can act on the system; a scenario may state only those.
   *
   * @param upgradable whether the scenario defines an upgrade
   */
  default boolean isSupported(Deployment<?> system, boolean upgradable) {
    return true;
  }

  /** Returns whether the system supports and tolerates some faults of this kind. */
  default boolean isPossible(Deployment<?> system, boolean upgradable) {
    return isSupported(system, upgradable);
  }

  /** Returns the reason to report when {@link #isPossible} is false. */
  default String whyNever(String protocol) {
    return protocol + " tolerates none";
  }

  /** Returns whether campaigns draw this kind more often than others. */
  default boolean isFrequent() {
    return false;
  }

  /** Returns the probability that a drawn fault is too brief for the protocol to detect. */
  default double brief() {
    return 0.4;
  }

  /** Returns whether this kind is an admin command that changes the voting members. */
  default boolean changesMembers() {
    return false;
  }

  // The following methods describe the impact on a system.

  /** Returns whether the effect stops its targets. Partitions are analyzed separately. */
  default boolean stops(E effect) {
    return false;
  }

  /** Returns whether the timing assumptions hold under this fault at any severity and length. */
  default boolean isAlwaysTolerated(E effect, TimingAssumption assumed) {
    return true;
  }

  /** Returns the maximum latency of an affected message; zero if messages are not affected. */
  default Duration travel(E effect, Duration duration, BaselineTimings baseline) {
    return Duration.ZERO;
  }

  /** Returns the longest time for which the effect can pause a node. */
  default Duration standstill(E effect, Duration duration, BaselineTimings baseline) {
    return Duration.ZERO;
  }
}
