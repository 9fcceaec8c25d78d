package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * A system under test. Found by name through {@link java.util.ServiceLoader}: list the class in
 * {@code META-INF/services/dev.faultline.simulation.Protocol}.
 *
 * @param <C> its configuration: a record of value types with an {@code @About} on each component;
 *     the scenario language and the YAML schema are derived from it
 */
@API(status = API.Status.STABLE)
public interface Protocol<C extends Record> {
  /** The name in scenarios: {@code raft}. */
  String name();

  /** One sentence for people, with the source. */
  String about();

  /** The configuration with every default filled in. */
  C defaults();

  /**
   * The configuration that fits a network with long round trips, with every default filled in. What
   * clients and servers wait for should have time to come; what has it anyway is as in {@link
   * #defaults()}.
   *
   * @param roundTrip how long it takes each node, as a rule, until a majority of servers has
   *     answered it
   */
  default C defaults(Duration roundTrip) {
    return defaults();
  }

  /** The services its clients offer, by name; the first is the usual one. */
  List<String> services();

  /** Can a client have many operations open at once? Then it has, unless a workload limits them. */
  default boolean multiplexes() {
    return false;
  }

  /**
   * The kinds of its servers, each with a letter of its own. Of the first there is one at least: it
   * is what a plain number of nodes counts, what spares are, and what campaigns have more or fewer
   * of.
   */
  default List<Tier> tiers() {
    return List.of(Tier.SERVERS);
  }

  /** Its published bugs that can be switched on, to see them caught. */
  default List<Flaw> flaws() {
    return List.of();
  }

  /**
   * Makes sure that the settings of a configuration work together; what a single setting can be,
   * its record says. Scenarios are refused otherwise. A program may deploy a system without, to see
   * what becomes of it.
   *
   * @throws IllegalArgumentException when they do not, beginning with the name of a setting, or a
   *     path and a colon such as {@code steps[1].undo:}, and saying which rule is broken
   */
  default void check(C config) {}

  /**
   * Adapts defaults to the settings that a scenario states, such as a lease to a longer heartbeat,
   * so that {@link #check} refuses no value that the user never wrote. A default that is valid has
   * to stay: stored scenarios leave it out.
   *
   * @param stated the paths of the settings that the scenario states
   */
  default C adaptDefaults(C config, Set<String> stated) {
    return config;
  }

  /** The settings and flaws that have no effect in a run, whatever their values. */
  default List<InactiveSetting> inactiveSettings(C config, RunSettings run) {
    return List.of();
  }

  /** Warnings about values that do not suit a run; they are shown only for settings left out. */
  default List<Misfit> unsuitableDefaults(C config, RunSettings run) {
    return List.of();
  }

  /**
   * Sets the system up for one run.
   *
   * @param nodes the servers that are members from the start, in order
   * @param flaw the id of one of {@link #flaws}, or empty for the correct system
   * @throws IllegalArgumentException when there is no such system, such as a quorum of more servers
   *     than there are, saying which rule is broken
   */
  Deployment<?> deploy(C config, List<NodeId> nodes, Optional<String> flaw);

  /**
   * Sets the correct system up so that a run of it tells which flaws would have made a difference:
   * whenever a rule decides, its flawed variants are asked too. A run in which a flaw does not
   * differ is the same with it, so a campaign runs a flaw only where it matters. {@link
   * FlawedVariants} does the asking.
   *
   * @param differs hears the ids of flaws that differ, in no particular order and perhaps again
   * @return empty when the protocol cannot tell; then a flaw may differ in any run
   */
  default Optional<Deployment<?>> deployComparing(
      C config, List<NodeId> nodes, Consumer<String> differs) {
    return Optional.empty();
  }

  /**
   * Makes sure that servers can be upgraded one after the other, so that both configurations are in
   * use for a while. Unless a protocol knows better, they can.
   *
   * @param config what servers are told before
   * @param upgraded what they are told afterwards
   * @throws IllegalArgumentException when the two do not work together, saying which rule they
   *     break
   */
  default void checkUpgrade(C config, C upgraded) {}
}
