package dev.faultline.scenario;

import dev.faultline.random.Distribution;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.external.ExternalProcessConfig;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The system under test.
 *
 * @param protocol the name of a protocol on the class path
 * @param nodes the initial members, tier by tier
 * @param spares the standby servers, numbered after the members
 * @param config the protocol's configuration record, with all defaults filled in
 * @param upgrade the complete configuration of upgraded servers; empty without an upgrade
 * @param flaw the id of a published bug that is enabled
 * @param serviceTime the time that a server takes to handle one message; empty for zero
 * @param stated the paths of the settings that the user wrote; empty for a generated configuration.
 *     They affect only warnings, and are ignored by {@code equals}
 */
public record SystemSection(
    String protocol,
    List<NodeId> nodes,
    List<NodeId> spares,
    Record config,
    Optional<Record> upgrade,
    Optional<String> flaw,
    Optional<Distribution> serviceTime,
    Optional<List<String>> stated) {
  public SystemSection {
    nodes = List.copyOf(nodes);
    spares = List.copyOf(spares);
    stated = stated.map(List::copyOf);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SystemSection that && identity().equals(that.identity());
  }

  @Override
  public int hashCode() {
    return identity().hashCode();
  }

  private List<Object> identity() {
    return List.of(protocol, nodes, spares, config, upgrade, flaw, serviceTime);
  }

  /** Returns the members followed by the spares. */
  public List<NodeId> servers() {
    return Stream.concat(nodes.stream(), spares.stream()).toList();
  }

  /** Returns the system with the configuration of upgraded servers, if there is one. */
  public Optional<SystemSection> upgraded() {
    return upgrade.map(this::withConfig);
  }

  /** Returns a copy with other servers. */
  public SystemSection withServers(List<NodeId> members, List<NodeId> standingBy) {
    return new SystemSection(
        protocol, members, standingBy, config, upgrade, flaw, serviceTime, stated);
  }

  /** Returns the members of the first tier, which in most systems are all members. */
  public List<NodeId> firstTier() {
    return ScenarioNodes.tiers(nodes).getFirst();
  }

  /** Returns a copy with the given numbers of first-tier members and spares. */
  public SystemSection resized(int count, int standingBy) {
    String letter = ScenarioNodes.letter(nodes.getFirst());
    // The names carry Protocol.firstServerNumber, because a section has no access to its protocol.
    int first = nodes.getFirst().name().equals(letter + 0) ? 0 : 1;
    List<NodeId> servers = ScenarioNodes.numbered(letter, first, count + standingBy);
    List<NodeId> members =
        Stream.concat(servers.stream().limit(count), nodes.stream().skip(firstTier().size()))
            .toList();
    return withServers(members, servers.subList(count, servers.size()));
  }

  /** Returns a copy with another configuration. */
  public SystemSection withConfig(Record other) {
    return new SystemSection(
        protocol, nodes, spares, other, upgrade, flaw, serviceTime, Optional.empty());
  }

  /** Returns a copy with another upgrade configuration, or none. */
  public SystemSection withUpgrade(Optional<Record> other) {
    return new SystemSection(protocol, nodes, spares, config, other, flaw, serviceTime, stated);
  }

  /** Returns a copy with another flaw, or none. */
  public SystemSection withFlaw(Optional<String> other) {
    return new SystemSection(protocol, nodes, spares, config, upgrade, other, serviceTime, stated);
  }

  /** Returns a copy with another service time. */
  public SystemSection withServiceTime(Optional<Distribution> other) {
    return new SystemSection(protocol, nodes, spares, config, upgrade, flaw, other, stated);
  }

  /** Returns whether the nodes run in {@link ExternalProcessConfig}. */
  public boolean hasExternalProcesses() {
    return config instanceof ExternalProcessConfig;
  }

  /** Adds the versions of the real servers, on which a run depends too, to that of Faultline. */
  public String withServers(String version) {
    List<String> servers =
        config instanceof ExternalProcessConfig processes
            ? processes.installedServers()
            : List.of();
    return servers.isEmpty() ? version : version + " with " + String.join(" and ", servers);
  }

  /** Returns whether the nodes run in {@linkplain ExternalProcessConfig#usesWorkerJvms JVMs}. */
  public boolean usesWorkerJvms() {
    return config instanceof ExternalProcessConfig processes && processes.usesWorkerJvms();
  }
}
