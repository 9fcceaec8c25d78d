package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Pick;
import dev.faultline.protocols.balancer.policy.Policy;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Asks the policy to pick one of the hosts that are eligible for a request. */
final class HostPicker implements Pick {
  /** The maximum number of extra picks to find a host that the request has not tried. */
  private static final int MAX_REPICKS = 5;

  private final Context<?> context;
  private final String policyName;
  private final Policy policy;
  private final HostSet hostSet;
  private final Upstreams known;
  private @Nullable Consumer<Host> onPick;
  private final Function<List<Host>, Host> policyPick = this::askPolicy;

  // The inputs of the current pick.
  private List<Host> offered = List.of();
  private long key;
  private int attempt;

  HostPicker(
      Context<?> context, String policyName, Policy policy, HostSet hostSet, Upstreams known) {
    this.context = context;
    this.policyName = policyName;
    this.policy = policy;
    this.hostSet = hostSet;
    this.known = known;
  }

  void onPick(Consumer<Host> listener) {
    onPick = listener;
  }

  /** Picks a host for an attempt, numbered from 0; returns null if no host is eligible. */
  @Nullable Upstream pick(long requestKey, int number, @Nullable RequestAttempt earlier) {
    key = requestKey;
    for (int repicks = 0; ; repicks++) {
      attempt = number + repicks;
      Upstream picked = (Upstream) hostSet.pick(key, policyPick);
      boolean isOnlyHost = known.hasOneHost() && offered.size() <= 1;
      if (picked == null || earlier == null || !earlier.hasTried(picked) || isOnlyHost) {
        return picked;
      }
      if (repicks == MAX_REPICKS) {
        return pickUntried(earlier, picked);
      }
    }
  }

  /**
   * Picks as Envoy does with the predicate {@code previous_hosts} and its default {@code
   * host_selection_retry_max_attempts} of 1: the second pick counts, even if it was tried too.
   */
  @Nullable Upstream pickTwice(long requestKey, @Nullable RequestAttempt earlier) {
    Upstream first = pick(requestKey, 0, null);
    return first != null && earlier != null && earlier.hasTried(first)
        ? pick(requestKey, 1, null)
        : first;
  }

  /** Bypasses the policy, which may keep picking a tried host, such as one that fails fast. */
  private Upstream pickUntried(RequestAttempt earlier, Upstream otherwise) {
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

  private Host askPolicy(List<Host> hosts) {
    offered = hosts;
    Host picked = requireKnown(policy.pick(this));
    if (onPick != null) {
      onPick.accept(picked);
    }
    return picked;
  }

  private Host requireKnown(@Nullable Host picked) {
    if (picked instanceof Upstream upstream && known.contains(upstream)) {
      return upstream;
    }
    throw new IllegalStateException(
        "the policy "
            + policyName
            + " picked "
            + (picked == null ? "null" : picked.id())
            + ", which is not one of the candidate hosts");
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
