package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A caller's state for one host that it sends requests to, including the open attempts. */
final class UpstreamHost implements Upstream {
  private final NodeId id;
  private final int index;
  private final int weight;
  private final BalancerRules rules;
  private final @Nullable RequestStats stats;

  /** The open attempts, indexed by the low bits of their sequence numbers; grows on collision. */
  private @Nullable RequestAttempt[] open = new RequestAttempt[4];

  private long sequence;
  private int active;

  UpstreamHost(
      NodeId id, int index, int weight, BalancerRules rules, @Nullable RequestStats stats) {
    this.id = id;
    this.index = index;
    this.weight = weight;
    this.rules = rules;
    this.stats = stats;
  }

  @Override
  public RequestAttempt begin(
      long now, long timeoutNanos, Consumer<Answer> done, @Nullable RequestAttempt earlier) {
    RequestAttempt attempt =
        new RequestAttempt(this, ++sequence, now, now + timeoutNanos, done, earlier);
    if (open[slot(sequence)] != null) {
      grow();
    }
    open[slot(sequence)] = attempt;
    active++;
    if (stats != null) {
      stats.began(now);
      stats.gauge(active, now);
    }
    return attempt;
  }

  @Override
  public @Nullable RequestAttempt find(long number) {
    RequestAttempt attempt = open[slot(number)];
    return attempt != null && attempt.sequence == number ? attempt : null;
  }

  @Override
  public List<RequestAttempt> openAttempts() {
    List<RequestAttempt> attempts = new ArrayList<>();
    for (RequestAttempt attempt : open) {
      if (attempt != null) {
        attempts.add(attempt);
      }
    }
    attempts.sort(Comparator.comparingLong(attempt -> attempt.sequence));
    return attempts;
  }

  @Override
  public void end(RequestAttempt attempt, Status status, long latencyNanos, long now) {
    open[slot(attempt.sequence)] = null;
    if (rules.releases(status)) {
      active--;
    }
    if (stats != null) {
      stats.ended(status, attempt.sentNanos, latencyNanos);
      stats.gauge(active, now);
      stats.reportIfPending();
    }
  }

  private int slot(long number) {
    return (int) number & (open.length - 1);
  }

  private void grow() {
    @Nullable RequestAttempt[] before = open;
    open = new RequestAttempt[2 * before.length];
    for (RequestAttempt attempt : before) {
      if (attempt != null) {
        open[slot(attempt.sequence)] = attempt;
      }
    }
  }

  @Override
  public NodeId id() {
    return id;
  }

  @Override
  public int index() {
    return index;
  }

  @Override
  public int weight() {
    return weight;
  }

  @Override
  public int active() {
    return active;
  }

  @Override
  public String toString() {
    return id.name();
  }
}
