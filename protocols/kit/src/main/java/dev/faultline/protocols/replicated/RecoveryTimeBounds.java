package dev.faultline.protocols.replicated;

import dev.faultline.random.Distribution;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.Optional;

/**
 * Time bounds for the recovery phase of a leader-based system. Each protocol combines them into its
 * own liveness bound.
 */
public final class RecoveryTimeBounds {
  /** The longest sync of a healthy disk. */
  private static final Duration SYNC = Duration.ofMillis(10);

  private static final DurationRange SYNCS = new DurationRange(Duration.ofMillis(1), SYNC);
  private static final Duration LONGEST_LATENCY = Duration.ofMillis(1);
  private static final double FAILURE_PROBABILITY = 1e-9;
  private static final double MAX_COLLISION_PROBABILITY = 0.99;
  private static final int SETTLING_ATTEMPTS = 6;

  /**
   * The session registrations to allow for per client; a retried registration may open a second
   * session.
   */
  private static final int SESSIONS_PER_CLIENT = 2;

  private final ElectionSettings settings;
  private final Duration clientRetry;
  private final int sessions;

  /**
   * @param clientRetry how long a client waits for a response before it tries another server
   * @param sessions the maximum number of sessions; 0 for no limit
   */
  public RecoveryTimeBounds(ElectionSettings settings, Duration clientRetry, int sessions) {
    this.settings = settings;
    this.clientRetry = clientRetry;
    this.sessions = sessions;
  }

  /**
   * Returns the recovery phase with these bounds.
   *
   * @param bound the time until every client has made progress
   * @param catchUp the additional time for each operation that a server missed
   * @param core the minimum number of servers that are up and connected
   */
  public Recovery recovery(Duration bound, Duration catchUp, int core) {
    return new Recovery(
        new Distribution.Constant(latency()),
        new Distribution.Uniform(SYNCS),
        bound,
        catchUp,
        sessionWait(),
        core,
        settling());
  }

  /**
   * Returns the time until the leader is stable, or empty if the settings do not guarantee a stable
   * leader. With pre-vote and check-quorum, partially connected servers cannot disrupt a fully
   * connected quorum (Howard and Abraham, "Raft does not Guarantee Liveness in the face of Network
   * Faults", 2020). Only messages in flight at its election can still depose a leader, so a few
   * election attempts suffice. This needs heartbeats frequent enough that no election timeout
   * expires spuriously.
   */
  private Optional<Duration> settling() {
    Duration shortest = settings.timeout().min();
    boolean steady = settings.heartbeat().multipliedBy(3).compareTo(shortest) <= 0;
    return settings.preVote() && settings.checkQuorum() && steady
        ? Optional.of(attempt().multipliedBy(SETTLING_ATTEMPTS))
        : Optional.empty();
  }

  /**
   * Returns the probability of a split vote in one election attempt.
   *
   * @param contenders the number of possible candidates
   */
  public double collision(int contenders) {
    Duration range = settings.timeout().max().minus(settings.timeout().min());
    double window = 2.0 * latency().plus(syncTime()).plus(preVote()).toNanos();
    double share = Math.min(1, window / Math.max(1, range.toNanos()));
    return Math.min(MAX_COLLISION_PROBABILITY, 1 - StrictMath.pow(1 - share, contenders));
  }

  /**
   * Returns the time within which a leader is elected with probability 1 - 1e-9.
   *
   * @param spare additional election attempts to allow for stale state that the faults left behind
   */
  public Duration elections(int contenders, int spare) {
    double collision = collision(contenders);
    long attempts =
        (long) Math.ceil(StrictMath.log(FAILURE_PROBABILITY) / StrictMath.log(collision));
    return attempt().multipliedBy(attempts + spare);
  }

  private Duration attempt() {
    return settings.timeout().max().plus(preVote()).plus(exchange()).plus(exchange());
  }

  private Duration preVote() {
    return settings.preVote() ? exchange() : Duration.ZERO;
  }

  /** Returns the time of one client attempt: its timeout plus the backoff. */
  public Duration request() {
    return clientRetry.plus(settings.heartbeat());
  }

  /**
   * Returns the extra recovery time per client when the session table is full, because sessions are
   * then registered one at a time.
   */
  private Duration sessionWait() {
    return sessions == 0 ? Duration.ZERO : request().multipliedBy(SESSIONS_PER_CLIENT);
  }

  /** Returns the time of a round trip that includes a disk sync. */
  public Duration exchange() {
    return latency().multipliedBy(2).plus(syncTime());
  }

  /**
   * Returns the network latency in the recovery phase: at most a tenth of the heartbeat interval,
   * and so far below all timeouts (Raft paper, section 5.6).
   */
  private Duration latency() {
    Duration tenth = Duration.ofNanos(settings.heartbeat().toNanos() / 10);
    return tenth.compareTo(LONGEST_LATENCY) < 0 ? tenth : LONGEST_LATENCY;
  }

  /**
   * Returns the longest time until a write is durable: two disk syncs, because a sync waits for the
   * one in progress.
   */
  private static Duration syncTime() {
    return SYNC.multipliedBy(2);
  }
}
