package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Which members decide on which slots. What is chosen in a slot governs from {@code window} slots
 * later on, so that a server which knows everything chosen before a slot knows who decides on the
 * window that starts there (Simple, section 3; Reconfiguring a State Machine, section 3).
 */
@API(status = API.Status.STABLE)
public final class Configurations {
  private final Quorum shape;
  private final int window;
  private final NavigableMap<Long, Electorate> byFirstSlot = new TreeMap<>();

  /**
   * A system at its start.
   *
   * @param window at least 1
   * @throws IllegalArgumentException when the shape does not fit the members
   */
  public Configurations(Quorum shape, int window, Configuration initial) {
    this.shape = shape;
    this.window = window;
    byFirstSlot.put(1L, electorate(initial));
  }

  /**
   * A configuration with its quorums.
   *
   * @throws IllegalArgumentException when the shape of the quorums does not fit its members
   */
  Electorate electorate(Configuration configuration) {
    return new Electorate(configuration, shape.over(configuration.servers()));
  }

  /** Who decides on a slot. */
  public Electorate at(long slot) {
    return byFirstSlot.floorEntry(slot).getValue();
  }

  /** The newest that is known; it may not govern yet. */
  Configuration newest() {
    return byFirstSlot.lastEntry().getValue().configuration();
  }

  /** The first slot that the newest governs. */
  long newestFrom() {
    return byFirstSlot.lastKey();
  }

  /** Every member, be it a learner, for a slot or a later one, as far as is known, once. */
  List<Member> membersFrom(long slot) {
    return from(slot).stream()
        .flatMap(each -> each.configuration().members().stream())
        .distinct()
        .toList();
  }

  /** Every server that decides on a slot or a later one, as far as is known, once. */
  List<NodeId> serversFrom(long slot) {
    return from(slot).stream()
        .flatMap(each -> each.configuration().servers().stream())
        .distinct()
        .toList();
  }

  /**
   * So many of {@link #serversFrom those servers}, whichever they are, hold a quorum of each phase
   * for each of the slots.
   */
  int coreFrom(long slot) {
    int survives = from(slot).stream().mapToInt(each -> each.quorums().survives()).min().orElse(0);
    return serversFrom(slot).size() - survives;
  }

  /** Does a member decide on a slot or a later one, as far as is known? */
  boolean hasVoterFrom(long slot, Member member) {
    return from(slot).stream().anyMatch(each -> each.configuration().voters().contains(member));
  }

  /** Does a server decide on a slot or a later one, with whatever disk? */
  boolean hasVoterFrom(long slot, NodeId server) {
    return from(slot).stream().anyMatch(each -> each.configuration().hasVoter(server));
  }

  /**
   * A configuration was chosen in a slot.
   *
   * @return the first slot that it governs
   */
  public long chosen(long slot, Configuration configuration) {
    byFirstSlot.put(slot + window, electorate(configuration));
    return slot + window;
  }

  /** How many slots may be proposed behind those that are known to be chosen. */
  int window() {
    return window;
  }

  /** All that decide on a slot or a later one, as far as is known. */
  List<Electorate> from(long slot) {
    return List.copyOf(byFirstSlot.tailMap(byFirstSlot.floorKey(slot), true).values());
  }

  /** For a snapshot: what governs a slot and those after it. */
  List<Governing> governing(long slot) {
    List<Governing> governing = new ArrayList<>();
    byFirstSlot
        .tailMap(byFirstSlot.floorKey(slot), true)
        .forEach((from, each) -> governing.add(new Governing(from, each.configuration())));
    return governing;
  }

  /** From a snapshot. */
  void restore(List<Governing> governing) {
    byFirstSlot.clear();
    governing.forEach(each -> byFirstSlot.put(each.from(), electorate(each.configuration())));
  }

  /**
   * A configuration with its place.
   *
   * @param from the first slot that it governs
   */
  public record Governing(long from, Configuration configuration) {}
}
