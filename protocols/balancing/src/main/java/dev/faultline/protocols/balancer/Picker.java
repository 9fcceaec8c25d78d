package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Pick;
import dev.faultline.protocols.balancer.policy.Policy;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Has the policy pick among the hosts that may get a request. */
final class Picker implements Pick {
  /** So often the policy is asked again for a host that the request has not been at. */
  private static final int MOST_REPICKS = 5;

  private final Context<?> context;
  private final String word;
  private final Policy policy;
  private final HostSet hostSet;
  private final List<Host> known;
  private final boolean hasCycles;
  private final int session;
  private final Function<List<Host>, Host> asking = this::ask;

  // Of the pick that is being made.
  private List<Host> offered = List.of();
  private long key;
  private int attempt;

  Picker(
      Context<?> context,
      Route route,
      Policy policy,
      HostSet hostSet,
      List<Host> known,
      int session) {
    this.context = context;
    this.word = route.policy().word();
    this.policy = policy;
    this.hostSet = hostSet;
    this.known = known;
    this.hasCycles = route.hasCycles();
    this.session = session;
  }

  /**
   * The host for an attempt; null where none may get it.
   *
   * @param number of the attempt, 0 for the first
   * @param earlier the last attempt of the same request
   */
  @Nullable Upstream pick(long requestKey, int number, @Nullable Attempt earlier) {
    key = requestKey;
    for (int repicks = 0; ; repicks++) {
      attempt = number + repicks;
      Upstream picked = (Upstream) hostSet.pick(key, asking);
      if (picked == null || earlier == null || !earlier.hasTried(picked) || known.size() == 1) {
        return picked;
      }
      if (repicks == MOST_REPICKS) {
        return untried(earlier, picked);
      }
    }
  }

  /** A policy may insist: to least-requests, a host that fails at once is always the best. */
  private Upstream untried(Attempt earlier, Upstream otherwise) {
    int first = random().nextInt(offered.size());
    for (int i = 0; i < offered.size(); i++) {
      Upstream host = (Upstream) offered.get((first + i) % offered.size());
      if (!earlier.hasTried(host)) {
        return host;
      }
    }
    return (Upstream)
        hostSet.elsewhere(host -> earlier.hasTried((Upstream) host)).orElse(otherwise);
  }

  private Host ask(List<Host> hosts) {
    offered = hosts;
    Host picked = requireKnown(policy.pick(this));
    if (hasCycles) {
      context.report(new BalancerFact.Picked(picked.id(), session));
    }
    return picked;
  }

  private Host requireKnown(@Nullable Host picked) {
    if (picked instanceof Upstream upstream
        && upstream.index() < known.size()
        && upstream.equals(known.get(upstream.index()))) {
      return upstream;
    }
    throw new IllegalStateException(
        "the policy "
            + word
            + " picked "
            + (picked == null ? "null" : picked.id())
            + ", which is none of the hosts that it was offered");
  }

  @Override
  public List<Host> hosts() {
    return offered;
  }

  @Override
  public long key() {
    return key;
  }

  @Override
  public int attempt() {
    return attempt;
  }

  @Override
  public RandomGenerator random() {
    return context.random();
  }

  @Override
  public long nowNanos() {
    return context.nanoTime();
  }
}
