package dev.faultline.simulation;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
  /** Returns the name used in scenarios, such as {@code raft}. */
  String name();

  /** Returns a one-sentence description that cites the source. */
  String about();

  /** Returns the default configuration. */
  C defaults();

  /**
   * Returns the defaults for a network with long round trips. Timeouts that would be too short are
   * raised; the other settings are as in {@link #defaults()}.
   *
   * @param roundTrip the typical time for a node to get responses from a majority of servers
   */
  default C defaults(Duration roundTrip) {
    return defaults();
  }

  /** Returns the names of the services that its clients offer; the first is the default. */
  List<String> services();

  /** Returns whether a client can have many operations open; a workload may limit them. */
  default boolean multiplexes() {
    return false;
  }

  /**
   * Returns whether nodes poll each other even when they are idle. A long list of the steps of a
   * shrunk failure then omits the messages and timers that led to no fact.
   */
  @API(status = API.Status.INTERNAL)
  default boolean pollsContinuously() {
    return false;
  }

  /**
   * Returns the kinds of servers, each with its own name prefix. The first tier has at least one
   * server; a plain node count, spares and the sizes that campaigns vary all refer to it.
   */
  default List<Tier> tiers() {
    return List.of(Tier.SERVERS);
  }

  /**
   * Returns the number in the name of each tier's first server: 1, or 0 if the system requires it.
   */
  @API(status = API.Status.INTERNAL)
  default int firstServerNumber() {
    return 1;
  }

  /**
   * Returns further names of tiers, for {@code system.nodes} and fault targets. {@code servers}
   * names the first tier, unless a tier or an entry here has that name.
   */
  default Map<String, Tier> tierAliases() {
    return Map.of();
  }

  /** Returns the published bugs that can be enabled to show that the checks catch them. */
  default List<Flaw> flaws() {
    return List.of();
  }

  /**
   * Validates the combination of settings; the record validates each single setting. Scenarios that
   * fail are rejected, but a program may skip this check and deploy anyway.
   *
   * @throws IllegalArgumentException if settings conflict; the message begins with the name of a
   *     setting, or a path and a colon such as {@code steps[1].undo:}, and states the broken rule
   */
  default void check(C config) {}

  /**
   * Adjusts default values to the settings that a scenario states, for example a longer lease for a
   * longer heartbeat, so that {@link #check} rejects no value that the user never wrote. A valid
   * default must be left unchanged, because stored scenarios rely on it.
   *
   * @param stated the paths of the settings that the scenario states
   */
  default C adaptDefaults(C config, Set<String> stated) {
    return config;
  }

  /** Returns the settings and flaws that have no effect in a run, whatever their values. */
  default List<InactiveSetting> inactiveSettings(C config, RunSettings run) {
    return List.of();
  }

  /**
   * Returns warnings about settings whose values do not suit a run. A warning is shown only if the
   * scenario left that setting at its default.
   */
  default List<ConfigProblem> unsuitableDefaults(C config, RunSettings run) {
    return List.of();
  }

  /**
   * Returns the types of the diagnostics that its deployments report, as a {@link
   * DiagnosticProvider} or through their metric collectors. A scenario can name only these ids and
   * the common ones.
   */
  default List<DiagnosticType> diagnosticTypes() {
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
   * Deploys the correct system in a mode that reports which flaws would have changed the run:
   * {@link FlawedVariants} also evaluates the buggy versions of each rule. A flaw that never
   * decides differently gives an identical run, so a campaign can skip that run.
   *
   * @param differs receives the ids of flaws that differ, in any order and possibly repeatedly
   * @return empty if the protocol does not support this; any flaw may then differ in any run
   */
  default Optional<Deployment<?>> deployComparing(
      C config, List<NodeId> nodes, Consumer<String> differs) {
    return Optional.empty();
  }

  /**
   * Validates that the two configurations can coexist during a rolling upgrade. By default they
   * can.
   *
   * @param config the configuration before the upgrade
   * @param upgraded the configuration after the upgrade
   * @throws IllegalArgumentException if the two are incompatible; the message states why
   */
  default void checkUpgrade(C config, C upgraded) {}
}
