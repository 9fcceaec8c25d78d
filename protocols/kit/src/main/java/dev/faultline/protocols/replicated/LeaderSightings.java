package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import org.jspecify.annotations.Nullable;

/**
 * When this server last heard a leader. Within the shortest election timeout of that it takes no
 * part in replacing the leader: Ongaro's dissertation, sections 4.2.3 and 9.6.
 *
 * <p>A newer term is no reason to forget the leader of the older one: he may still count on the
 * servers that answered him (section 6.4.1). Nor is a new life: what it has forgotten, a leader's
 * lease may still count on. So where there are leases, a server starts as if it had heard one.
 *
 * @param <L> tells leaderships apart: a term, or a ballot
 */
public final class LeaderSightings<L> {
  private final Context<?> context;
  private final long leastTimeoutNanos;
  private final boolean beginsAsFollower;

  /** Whom it heard last; null before the first, and when a new life does not know. */
  private @Nullable L latest;

  private boolean heard;
  private long heardAt;

  /** Did it hear another one before that, and when for the last time? */
  private boolean heardOther;

  private long otherAt;

  /** Goes by the shortest election timeout, and by the correct rules. */
  public LeaderSightings(Context<?> context, Lease.Settings settings) {
    this(context, new LeaseRules(), settings);
  }

  /** Goes by the shortest election timeout. */
  public LeaderSightings(Context<?> context, LeaseRules rules, Lease.Settings settings) {
    this.context = context;
    this.leastTimeoutNanos = settings.electionTimeout().min().toNanos();
    this.beginsAsFollower = rules.beginsAsFollower(settings.reads() == ReadMode.LEASE);
  }

  /** A life begins. */
  public void start() {
    if (beginsAsFollower) {
      heard = true;
      heardAt = context.nanoTime();
    }
  }

  /** A leader has just made itself heard. */
  public void add(L leadership) {
    if (!leadership.equals(latest)) {
      heardOther = heard;
      otherAt = heardAt;
      latest = leadership;
    }
    heard = true;
    heardAt = context.nanoTime();
  }

  /** Has this server heard a leader within the shortest election timeout? */
  public boolean areRecent() {
    return heard && isRecent(heardAt);
  }

  /** Has it heard another one than this within that time? */
  public boolean areRecentOfOthers(L leadership) {
    return leadership.equals(latest) ? heardOther && isRecent(otherAt) : areRecent();
  }

  private boolean isRecent(long at) {
    return context.nanoTime() - at < leastTimeoutNanos;
  }
}
