package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when this server last heard from a leader, for leader stickiness: within the shortest
 * election timeout, it does not help to replace the leader (Ongaro's dissertation, sections 4.2.3
 * and 9.6).
 *
 * <p>A newer term does not reset this, because the old leader's lease may still depend on this
 * server (section 6.4.1). For the same reason, a server with leases enabled restarts as if it had
 * just heard from a leader.
 *
 * @param <L> identifies a leadership: a term or a ballot
 */
public final class LeaderContactTracker<L> {
  private final Context<?> context;
  private final long leastTimeoutNanos;
  private final boolean beginsAsFollower;

  /**
   * The term or ballot of the leader last heard from; null if this incarnation has heard from none.
   */
  private @Nullable L latest;

  private boolean heard;
  private long heardAt;

  /** Whether this server has heard from an earlier leader, most recently at {@code otherAt}. */
  private boolean heardOther;

  private long otherAt;

  public LeaderContactTracker(Context<?> context, Lease.Settings settings) {
    this(context, new LeaseRules(), settings);
  }

  public LeaderContactTracker(Context<?> context, LeaseRules rules, Lease.Settings settings) {
    this.context = context;
    this.leastTimeoutNanos = settings.electionTimeout().min().toNanos();
    this.beginsAsFollower = rules.beginsAsFollower(settings.reads() == ReadMode.LEASE);
  }

  public void start() {
    if (beginsAsFollower) {
      heard = true;
      heardAt = context.nanoTime();
    }
  }

  public void add(L leadership) {
    if (!leadership.equals(latest)) {
      heardOther = heard;
      otherAt = heardAt;
      latest = leadership;
    }
    heard = true;
    heardAt = context.nanoTime();
  }

  /** Returns whether a leader was heard from within the shortest election timeout. */
  public boolean areRecent() {
    return heard && isRecent(heardAt);
  }

  /**
   * Returns whether a leader with another term or ballot was heard from within the shortest
   * election timeout.
   */
  public boolean areRecentOfOthers(L leadership) {
    return leadership.equals(latest) ? heardOther && isRecent(otherAt) : areRecent();
  }

  private boolean isRecent(long at) {
    return context.nanoTime() - at < leastTimeoutNanos;
  }
}
