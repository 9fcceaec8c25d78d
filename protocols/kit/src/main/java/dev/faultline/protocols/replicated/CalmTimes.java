package dev.faultline.protocols.replicated;

import dev.faultline.random.Distribution;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.Optional;

/**
 * How long things take in the calm that a system with elected leaders has after the faults. What
 * they add up to is the protocol's own promise.
 */
public final class CalmTimes {
  /** The longest sync of a healthy disk. */
  private static final Duration SYNC = Duration.ofMillis(10);

  private static final DurationRange SYNCS = new DurationRange(Duration.ofMillis(1), SYNC);
  private static final Duration LONGEST_LATENCY = Duration.ofMillis(1);
  private static final double MISS = 1e-9;
  private static final double MOST_COLLISIONS = 0.99;
  private static final int SETTLING_ATTEMPTS = 6;

  /** A session that a client asked for twice may be opened twice. */
  private static final int SESSIONS_FOR_EACH = 2;

  private final ElectionSettings settings;
  private final Duration clientRetry;
  private final int sessions;

  /**
   * @param clientRetry how long a client waits for an answer before it asks another server
   * @param sessions the most that are kept; 0 for all
   */
  public CalmTimes(ElectionSettings settings, Duration clientRetry, int sessions) {
    this.settings = settings;
    this.clientRetry = clientRetry;
    this.sessions = sessions;
  }

  /**
   * The calm, and what is promised for it.
   *
   * @param bound until every client has made progress
   * @param catchUp how much longer it may take for each operation
   * @param core how many servers are up and connected at least
   */
  public Recovery recovery(Duration bound, Duration catchUp, int core) {
    return new Recovery(
        new Distribution.Constant(latency()),
        new Distribution.Uniform(SYNCS),
        bound,
        catchUp,
        turn(),
        core,
        settling());
  }

  /**
   * With pre-vote and check-quorum, servers that hear some of the others cannot keep a core from
   * its work (Howard and Abraham, "Raft does not Guarantee Liveness in the face of Network Faults",
   * 2020). Once a leader is heard, at most what was under way when it was elected can still depose
   * it, so that a few attempts later the leader is a lasting one. That takes a heartbeat so short
   * that no server's patience ends by accident.
   */
  private Optional<Duration> settling() {
    Duration shortest = settings.timeout().min();
    boolean steady = settings.heartbeat().multipliedBy(3).compareTo(shortest) <= 0;
    return settings.preVote() && settings.checkQuorum() && steady
        ? Optional.of(attempt().multipliedBy(SETTLING_ATTEMPTS))
        : Optional.empty();
  }

  /**
   * The probability that an attempt to be elected fails because another one is too near: P in the
   * protocols' bounds.
   *
   * @param contenders how many servers may stand
   */
  public double collision(int contenders) {
    Duration range = settings.timeout().max().minus(settings.timeout().min());
    double window = 2.0 * latency().plus(durable()).plus(preVote()).toNanos();
    double share = Math.min(1, window / Math.max(1, range.toNanos()));
    return Math.min(MOST_COLLISIONS, 1 - StrictMath.pow(1 - share, contenders));
  }

  /**
   * Until a leader is elected, but for once in a billion.
   *
   * @param spare how many attempts clear up what the faults left behind
   */
  public Duration elections(int contenders, int spare) {
    double collision = collision(contenders);
    long attempts = (long) Math.ceil(StrictMath.log(MISS) / StrictMath.log(collision));
    return attempt().multipliedBy(attempts + spare);
  }

  private Duration attempt() {
    return settings.timeout().max().plus(preVote()).plus(exchange()).plus(exchange());
  }

  private Duration preVote() {
    return settings.preVote() ? exchange() : Duration.ZERO;
  }

  /** How long a client waits for an answer, or for another server to ask. */
  public Duration request() {
    return clientRetry.plus(settings.heartbeat());
  }

  /** Sessions that are all taken are opened one after the other. */
  private Duration turn() {
    return sessions == 0 ? Duration.ZERO : request().multipliedBy(SESSIONS_FOR_EACH);
  }

  /** There, to the disk, and back. */
  public Duration exchange() {
    return latency().multipliedBy(2).plus(durable());
  }

  /** At most a tenth of a heartbeat: far below all timeouts (paper on Raft, section 5.6). */
  private Duration latency() {
    Duration tenth = settings.heartbeat().dividedBy(10);
    return tenth.compareTo(LONGEST_LATENCY) < 0 ? tenth : LONGEST_LATENCY;
  }

  /** A sync waits for the one that is under way. */
  private static Duration durable() {
    return SYNC.multipliedBy(2);
  }
}
