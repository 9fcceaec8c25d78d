package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node that a dispatcher sends calls to, with those that are open. */
final class Upstream implements Host {
  private final NodeId id;
  private final int index;
  private final int weight;
  private final BalancerRules rules;
  private final Account account;

  /** By the low bits of their sequence numbers; it doubles when two would share a place. */
  private @Nullable Attempt[] open = new Attempt[4];

  private long sequence;
  private int active;

  Upstream(Context<?> context, NodeId id, int index, int weight, BalancerRules rules) {
    this.id = id;
    this.index = index;
    this.weight = weight;
    this.rules = rules;
    this.account = new Account(context, id);
  }

  Attempt begin(long now, long patienceNanos, Consumer<Answer> done, @Nullable Attempt earlier) {
    Attempt attempt = new Attempt(this, ++sequence, now, now + patienceNanos, done, earlier);
    if (open[place(sequence)] != null) {
      grow();
    }
    open[place(sequence)] = attempt;
    active++;
    account.began(now);
    account.gauge(active, now);
    return attempt;
  }

  /** The attempt with that sequence number; null when it has ended. */
  @Nullable Attempt find(long number) {
    Attempt attempt = open[place(number)];
    return attempt != null && attempt.sequence == number ? attempt : null;
  }

  /** The attempts that are open now, in the order of sending. */
  List<Attempt> openAttempts() {
    List<Attempt> attempts = new ArrayList<>();
    for (Attempt attempt : open) {
      if (attempt != null) {
        attempts.add(attempt);
      }
    }
    attempts.sort(Comparator.comparingLong(attempt -> attempt.sequence));
    return attempts;
  }

  void end(Attempt attempt, Status status, long latencyNanos, long now) {
    open[place(attempt.sequence)] = null;
    if (rules.releases(status)) {
      active--;
    }
    account.ended(status, attempt.sentNanos, latencyNanos);
    account.gauge(active, now);
    account.reportIfDue();
  }

  private int place(long number) {
    return (int) number & (open.length - 1);
  }

  private void grow() {
    @Nullable Attempt[] before = open;
    open = new Attempt[2 * before.length];
    for (Attempt attempt : before) {
      if (attempt != null) {
        open[place(attempt.sequence)] = attempt;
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
