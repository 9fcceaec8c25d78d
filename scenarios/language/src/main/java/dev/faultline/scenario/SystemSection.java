package dev.faultline.scenario;

import dev.faultline.random.Distribution;
import dev.faultline.scenario.form.Roster;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The system under test.
 *
 * @param protocol the name of a protocol on the class path
 * @param nodes the servers that are members from the start, tier by tier
 * @param spares servers that stand by, named after those
 * @param config the protocol's own record, complete
 * @param upgrade the configuration of servers that were upgraded, complete; empty when there is
 *     none
 * @param flaw the id of a published bug that is switched on
 * @param serviceTime how long a server takes to serve one message; empty for no time
 * @param stated the paths of the settings that the author of the scenario wrote; empty for a
 *     configuration that the program made. They decide warnings only, and do not count in equality
 */
@API(status = API.Status.STABLE)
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

  /** One with a configuration that the program made. */
  public SystemSection(
      String protocol,
      List<NodeId> nodes,
      List<NodeId> spares,
      Record config,
      Optional<Record> upgrade,
      Optional<String> flaw,
      Optional<Distribution> serviceTime) {
    this(protocol, nodes, spares, config, upgrade, flaw, serviceTime, Optional.empty());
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

  /** All servers, in order. */
  public List<NodeId> servers() {
    return Stream.concat(nodes.stream(), spares.stream()).toList();
  }

  /** The system as upgraded servers run it. */
  public Optional<SystemSection> upgraded() {
    return upgrade.map(this::withConfig);
  }

  /** The same system with other servers. */
  public SystemSection withServers(List<NodeId> members, List<NodeId> standingBy) {
    return new SystemSection(
        protocol, members, standingBy, config, upgrade, flaw, serviceTime, stated);
  }

  /** The members of the first tier: in most systems, all. */
  public List<NodeId> firstTier() {
    return Roster.tiers(nodes).getFirst();
  }

  /** The same system with so many members in its first tier, and so many spares. */
  public SystemSection resized(int count, int standingBy) {
    List<NodeId> servers = Roster.numbered(Roster.letter(nodes.getFirst()), count + standingBy);
    List<NodeId> members =
        Stream.concat(servers.stream().limit(count), nodes.stream().skip(firstTier().size()))
            .toList();
    return withServers(members, servers.subList(count, servers.size()));
  }

  /** The same system with another configuration. */
  public SystemSection withConfig(Record other) {
    return new SystemSection(protocol, nodes, spares, other, upgrade, flaw, serviceTime);
  }

  /** The same system with something else to upgrade to, or nothing. */
  public SystemSection withUpgrade(Optional<Record> other) {
    return new SystemSection(protocol, nodes, spares, config, other, flaw, serviceTime, stated);
  }

  /** The same system with another flaw, or none. */
  public SystemSection withFlaw(Optional<String> other) {
    return new SystemSection(protocol, nodes, spares, config, upgrade, other, serviceTime, stated);
  }

  /** The same system, slower or faster. */
  public SystemSection withServiceTime(Optional<Distribution> other) {
    return new SystemSection(protocol, nodes, spares, config, upgrade, flaw, other, stated);
  }
}
