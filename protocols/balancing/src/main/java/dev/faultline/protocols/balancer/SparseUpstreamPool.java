package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pool that keeps only its open attempts, and numbers them across all hosts. Where many nodes
 * each call many hosts, it needs no memory for each pair.
 */
public final class SparseUpstreamPool extends Upstreams {
  private static final BalancerRules RULES = new BalancerRules();

  private final ToIntFunction<NodeId> indexes;

  /** The attempts from {@link #oldest} on, by the low bits of their numbers; null if ended. */
  private @Nullable RequestAttempt[] open = new RequestAttempt[4];

  /** The sequence number of the oldest open attempt; {@link #next} if there is none. */
  private long oldest = 1;

  private long next = 1;

  /** The number of open attempts of each host that has any; null until a policy asks. */
  private @Nullable Map<NodeId, Integer> active;

  private @Nullable NodeId firstHost;
  private boolean hasSeveralHosts;

  /** Creates a pool; {@code indexes} gives each {@link Host#index}, and may serve many pools. */
  public SparseUpstreamPool(ToIntFunction<NodeId> indexes) {
    super(RULES);
    this.indexes = indexes;
  }

  @Override
  public Host host(NodeId id) {
    if (firstHost == null) {
      firstHost = id;
    }
    hasSeveralHosts = hasSeveralHosts || !id.equals(firstHost);
    return find(id);
  }

  @Override
  Upstream find(NodeId id) {
    return new HostView(this, id);
  }

  @Override
  boolean contains(Upstream host) {
    return host instanceof HostView view && view.pool == this;
  }

  @Override
  boolean hasOneHost() {
    return firstHost != null && !hasSeveralHosts;
  }

  private void add(RequestAttempt attempt) {
    if (next - oldest == open.length) {
      List<RequestAttempt> before = attempts().toList();
      open = new RequestAttempt[2 * open.length];
      before.forEach(each -> open[slot(each.sequence)] = each);
    }
    open[slot(next++)] = attempt;
    count(attempt, 1);
  }

  private void remove(RequestAttempt attempt) {
    open[slot(attempt.sequence)] = null;
    while (oldest < next && open[slot(oldest)] == null) {
      oldest++;
    }
    count(attempt, -1);
  }

  private void count(RequestAttempt attempt, int change) {
    if (active != null) {
      active.merge(attempt.upstream.id(), change, (a, b) -> a + b == 0 ? null : a + b);
    }
  }

  private int activeAt(NodeId host) {
    if (active == null) {
      active = new HashMap<>();
      attempts().forEach(attempt -> count(attempt, 1));
    }
    return active.getOrDefault(host, 0);
  }

  private Stream<RequestAttempt> attempts() {
    return LongStream.range(oldest, next)
        .mapToObj(number -> open[slot(number)])
        .filter(Objects::nonNull);
  }

  private int slot(long number) {
    return (int) number & (open.length - 1);
  }

  private record HostView(SparseUpstreamPool pool, NodeId id) implements Upstream {
    @Override
    public RequestAttempt begin(
        long now, long timeoutNanos, Consumer<Answer> done, @Nullable RequestAttempt earlier) {
      RequestAttempt attempt =
          new RequestAttempt(this, pool.next, now, now + timeoutNanos, done, earlier);
      pool.add(attempt);
      return attempt;
    }

    @Override
    public @Nullable RequestAttempt find(long number) {
      RequestAttempt attempt = pool.open[pool.slot(number)];
      return attempt != null && attempt.sequence == number && isOwn(attempt) ? attempt : null;
    }

    @Override
    public List<RequestAttempt> openAttempts() {
      return pool.attempts().filter(this::isOwn).toList();
    }

    private boolean isOwn(RequestAttempt attempt) {
      return id.equals(attempt.upstream.id());
    }

    @Override
    public void end(RequestAttempt attempt, Status status, long latencyNanos, long now) {
      pool.remove(attempt);
    }

    @Override
    public int index() {
      return pool.indexes.applyAsInt(id);
    }

    @Override
    public int weight() {
      return 1;
    }

    @Override
    public int active() {
      return pool.activeAt(id);
    }

    @Override
    public String toString() {
      return id.name();
    }
  }
}
