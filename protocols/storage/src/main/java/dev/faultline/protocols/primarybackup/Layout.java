package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Placement;
import dev.faultline.protocols.hashing.Rendezvous;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The assignment of servers and keys to replica groups, which are numbered from 1. */
public final class Layout {
  private final List<List<NodeId>> groups;
  private final List<NodeId> monitors;

  /** Maps keys to groups by rendezvous hashing, which spreads a failed group's keys evenly. */
  private final Placement placement;

  /** The group of each server; never iterated. */
  private final Map<NodeId, Integer> groupOf = new HashMap<>();

  /** Divides the servers, in their order, into groups whose sizes differ by one at most. */
  public Layout(List<NodeId> servers, int count, List<NodeId> monitors) {
    if (count > servers.size()) {
      throw new IllegalArgumentException(
          "groups must be at most the number of servers, " + servers.size() + ", got " + count);
    }
    this.monitors = List.copyOf(monitors);
    groups =
        IntStream.range(0, count)
            .mapToObj(i ->
                List.copyOf(
                    servers.subList(i * servers.size() / count, (i + 1) * servers.size() / count)))
            .toList();
    placement =
        new Rendezvous(groups.stream().map(group -> new Member(group.getFirst(), 1)).toList());
    groups().forEach(group -> members(group).forEach(server -> groupOf.put(server, group)));
  }

  public IntStream groups() {
    return IntStream.rangeClosed(1, groups.size());
  }

  /** Returns the servers of a group; the first is the preferred primary. */
  public List<NodeId> members(int group) {
    return groups.get(group - 1);
  }

  public List<NodeId> monitors() {
    return monitors;
  }

  /** Returns the size of a majority of the monitors. */
  public int majority() {
    return monitors.size() / 2 + 1;
  }

  int groupOf(NodeId server) {
    return Objects.requireNonNull(groupOf.get(server));
  }

  int groupOfKey(String key) {
    return placement.owner(Hash.of(key)) + 1;
  }

  /** Returns the fallback servers for a key, starting with its own group, which has the data. */
  List<NodeId> standIns(String key) {
    long hash = Hash.of(key);
    List<NodeId> order = new ArrayList<>();
    BitSet visited = new BitSet();
    for (int i = 0; i < groups.size(); i++) {
      int next = placement.first(hash, place -> !visited.get(place));
      visited.set(next);
      order.addAll(groups.get(next));
    }
    return order;
  }
}
