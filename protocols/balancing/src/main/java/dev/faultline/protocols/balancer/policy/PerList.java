package dev.faultline.protocols.balancer.policy;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An LRU cache of a policy's state for each host list that it is offered, such as a round-robin
 * position or a lookup table. Each priority level or locality has a list, which is replaced when
 * its members change.
 */
@API(status = API.Status.STABLE)
public final class PerList<T> {
  /** Bounds the cached lists per host, on average. In slow start a host is in dozens at once. */
  private static final int LISTS_PER_HOST = 48;

  private final Function<List<Host>, T> fresh;
  private final SequencedMap<Members, Entry<T>> byLastUse = new LinkedHashMap<>();
  private @Nullable Entry<T> last;
  private int knownHosts;
  private int cachedHosts;

  private record Entry<T>(List<Host> hosts, T value) {}

  /** A host list as a map key, with constant-time hashing and same-instance comparison. */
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
   * @param fresh creates the initial state of a list
   */
  public PerList(Function<List<Host>, T> fresh) {
    this.fresh = fresh;
  }

  @SuppressWarnings("ReferenceEquality") // Only a fast path: equal lists are found too.
  public T of(List<Host> hosts) {
    if (last == null || last.hosts() != hosts) {
      Members members = new Members(hosts);
      Entry<T> known = byLastUse.remove(members);
      last = new Entry<>(hosts, known == null ? admit(hosts) : known.value());
      byLastUse.put(members, last);
    }
    return last.value();
  }

  /** Returns the set of the hosts' {@link Host#index} values, for fast membership tests. */
  static BitSet indexes(List<Host> hosts) {
    BitSet indexes = new BitSet();
    hosts.forEach(host -> indexes.set(host.index()));
    return indexes;
  }

  private T admit(List<Host> hosts) {
    hosts.forEach(host -> knownHosts = Math.max(knownHosts, host.index() + 1));
    cachedHosts += hosts.size();
    while (cachedHosts > LISTS_PER_HOST * knownHosts) {
      cachedHosts -= byLastUse.sequencedKeySet().removeFirst().hosts().size();
    }
    return fresh.apply(hosts);
  }
}
