package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tracks which cluster configuration (membership) applies to each log slot. A configuration chosen
 * in a slot takes effect {@code window} slots later, so a server that knows all values chosen
 * before a slot also knows the voters for the next {@code window} slots (Paxos Made Simple, section
 * 3; Reconfiguring a State Machine, section 3).
 */
public final class Configurations {
  private final Quorum shape;
  private final int window;
  private final NavigableMap<Long, Electorate> byFirstSlot = new TreeMap<>();

  /**
   * Creates a tracker that knows only the initial configuration.
   *
   * @param shape the kind of quorum, such as majority or grid
   * @param window the delay in slots before a chosen configuration takes effect; at least 1
   * @throws IllegalArgumentException if {@code shape} does not fit the members
   */
  public Configurations(Quorum shape, int window, Configuration initial) {
    this.shape = shape;
    this.window = window;
    byFirstSlot.put(1L, electorate(initial));
  }

  /**
   * Pairs a configuration with its quorum system.
   *
   * @throws IllegalArgumentException when the shape of the quorums does not fit its members
   */
  Electorate electorate(Configuration configuration) {
    return new Electorate(configuration, shape.over(configuration.servers()));
  }

  /** Returns the voters and quorums for a slot. */
  public Electorate at(long slot) {
    return byFirstSlot.floorEntry(slot).getValue();
  }

  /** Returns the newest known configuration, which may not be in effect yet. */
  Configuration newest() {
    return byFirstSlot.lastEntry().getValue().configuration();
  }

  /** Returns the slot at which the newest configuration takes effect. */
  long newestFrom() {
    return byFirstSlot.lastKey();
  }

  /** Returns the members, including learners, of all configurations from this slot on. */
  List<Member> membersFrom(long slot) {
    return from(slot).stream()
        .flatMap(each -> each.configuration().members().stream())
        .distinct()
        .toList();
  }

  /** Returns the voting servers of all configurations from this slot on. */
  List<NodeId> serversFrom(long slot) {
    return from(slot).stream()
        .flatMap(each -> each.configuration().servers().stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the smallest n such that any n of {@link #serversFrom} hold a quorum for both Paxos
   * phases, in every configuration from this slot on.
   */
  int quorumCoverFrom(long slot) {
    int survives = from(slot).stream().mapToInt(each -> each.quorums().survives()).min().orElse(0);
    return serversFrom(slot).size() - survives;
  }

  /** Returns whether a member is a known voter for this slot or a later one. */
  boolean hasVoterFrom(long slot, Member member) {
    return from(slot).stream().anyMatch(each -> each.configuration().voters().contains(member));
  }

  /** Returns whether a server, with any disk ID, is a known voter for this slot or a later one. */
  boolean hasVoterFrom(long slot, NodeId server) {
    return from(slot).stream().anyMatch(each -> each.configuration().hasVoter(server));
  }

  /**
   * Records that a configuration was chosen in a slot.
   *
   * @return the slot at which it takes effect
   */
  public long chosen(long slot, Configuration configuration) {
    byFirstSlot.put(slot + window, electorate(configuration));
    return slot + window;
  }

  /** Returns how many slots may be proposed beyond the last one known to be chosen. */
  int window() {
    return window;
  }

  /** Returns the configuration of this slot and all later known ones, with their quorum systems. */
  List<Electorate> from(long slot) {
    return List.copyOf(byFirstSlot.tailMap(byFirstSlot.floorKey(slot), true).values());
  }

  /** Returns the configurations for this slot and later ones, to be stored in a snapshot. */
  List<Governing> governing(long slot) {
    List<Governing> governing = new ArrayList<>();
    byFirstSlot
        .tailMap(byFirstSlot.floorKey(slot), true)
        .forEach((from, each) -> governing.add(new Governing(from, each.configuration())));
    return governing;
  }

  /** Replaces all configurations with those from a snapshot. */
  void restore(List<Governing> governing) {
    byFirstSlot.clear();
    governing.forEach(each -> byFirstSlot.put(each.from(), electorate(each.configuration())));
  }

  /**
   * A configuration and the slot at which it takes effect.
   *
   * @param from the first slot that it applies to
   */
  public record Governing(long from, Configuration configuration) {}
}
