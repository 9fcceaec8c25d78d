package dev.faultline.protocols.balancer.policy;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What a policy remembers of each list of hosts that it is offered: a place in a cycle, a table.
 * There is a list for each priority level or locality, and a new one when its members change. Those
 * unused for longest are forgotten.
 */
@API(status = API.Status.STABLE)
public final class PerList<T> {
  /**
   * Bounds memory, however many localities there are. During slow start a host is in dozens of
   * lists at once.
   */
  private static final int LISTS_PER_HOST = 48;

  private final Function<List<Host>, T> fresh;
  private final SequencedMap<Members, Kept<T>> byLastUse = new LinkedHashMap<>();
  private @Nullable Kept<T> last;
  private int knownHosts;
  private int keptHosts;

  private record Kept<T>(List<Host> hosts, T value) {}

  /** Found without going through the list, if it is the very same. */
  private record Members(List<Host> hosts) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Members members && hosts.equals(members.hosts);
    }

    @Override
    public int hashCode() {
      return 31 * hosts.getFirst().index() + hosts.size();
    }
  }

  /**
   * @param fresh makes what is known of a list at first
   */
  public PerList(Function<List<Host>, T> fresh) {
    this.fresh = fresh;
  }

  @SuppressWarnings("ReferenceEquality") // Only a short cut: equal lists are found too.
  public T of(List<Host> hosts) {
    if (last == null || last.hosts() != hosts) {
      Members members = new Members(hosts);
      Kept<T> known = byLastUse.remove(members);
      last = new Kept<>(hosts, known == null ? admit(hosts) : known.value());
      byLastUse.put(members, last);
    }
    return last.value();
  }

  /** Tells at once whether a list has the host of some {@link Host#index}. */
  static BitSet indexes(List<Host> hosts) {
    BitSet indexes = new BitSet();
    hosts.forEach(host -> indexes.set(host.index()));
    return indexes;
  }

  private T admit(List<Host> hosts) {
    hosts.forEach(host -> knownHosts = Math.max(knownHosts, host.index() + 1));
    keptHosts += hosts.size();
    while (keptHosts > LISTS_PER_HOST * knownHosts) {
      keptHosts -= byLastUse.sequencedKeySet().removeFirst().hosts().size();
    }
    return fresh.apply(hosts);
  }
}
