package dev.faultline.protocols.timedlock;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.exclusion.Locker;
import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.timedlock.TimedLockMessage.Release;
import dev.faultline.protocols.timedlock.TimedLockMessage.Take;
import dev.faultline.protocols.timedlock.TimedLockMessage.Taken;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a lock on a majority of its servers ("The Redlock Algorithm", steps 1 to 5). A file lock
 * has one server. The time spent acquiring the lock is subtracted from its validity.
 */
final class MajorityLockAcquirer implements Locker<TimedLockMessage> {
  private final Context<TimedLockMessage> context;
  private final TimedLockConfig config;
  private final Function<String, List<NodeId>> serversOf;
  private final Timer attemptTimer;
  private final Timer backOff;
  private Session session;
  private long attempts;
  private String lock = "";
  private LongConsumer granted = token -> {};
  private @Nullable Attempt attempt;

  /** One attempt to acquire the lock. Its sets are never iterated. */
  private static final class Attempt {
    private final Tenure owner;
    private final long began;
    private final Set<NodeId> granting = new HashSet<>();
    private final Set<NodeId> refusing = new HashSet<>();
    private boolean won;

    Attempt(Tenure owner, long began) {
      this.owner = owner;
      this.began = began;
    }
  }

  MajorityLockAcquirer(
      Context<TimedLockMessage> context,
      TimedLockConfig config,
      Function<String, List<NodeId>> serversOf) {
    this.context = context;
    this.config = config;
    this.serversOf = serversOf;
    this.attemptTimer = context.timer("retry", this::retryAfterBackOff);
    this.backOff = context.timer("back-off", this::startAttempt);
    this.session = new Session(context.self(), 0);
  }

  @Override
  public void acquire(String wanted, LongConsumer whenGranted) {
    lock = wanted;
    granted = whenGranted;
    startAttempt();
  }

  private void startAttempt() {
    attempt = new Attempt(new Tenure(session, ++attempts), context.nanoTime());
    sendToAll(new Take(lock, attempt.owner));
    attemptTimer.restart(config.clientRetry());
  }

  @Override
  public void receive(NodeId from, TimedLockMessage message) {
    if (message instanceof Taken answer
        && attempt != null
        && !attempt.won
        && attempt.owner.equals(answer.owner())) {
      count(attempt, from, answer.granted());
    }
  }

  private void count(Attempt open, NodeId server, boolean grants) {
    (grants ? open.granting : open.refusing).add(server);
    int servers = serversOf.apply(lock).size();
    if (2 * open.granting.size() > servers && lastsFor(Duration.ZERO)) {
      open.won = true;
      attemptTimer.cancel();
      granted.accept(0);
    } else if (2 * open.refusing.size() >= servers) {
      retryAfterBackOff();
    }
  }

  /**
   * Unlocks all servers and schedules another attempt. The backoff is random, so that clients that
   * each locked a minority of the servers do not collide again.
   */
  private void retryAfterBackOff() {
    unlockAll();
    backOff.restart(config.backOff().draw(context.random().nextLong()));
  }

  /** Unlocks on all servers, including those that did not respond but may have granted (step 5). */
  private void unlockAll() {
    attemptTimer.cancel();
    backOff.cancel();
    if (attempt != null
        && (!attempt.granting.isEmpty()
            || attempt.refusing.size() < serversOf.apply(lock).size())) {
      sendToAll(new Release(lock, attempt.owner));
    }
    attempt = null;
  }

  private void sendToAll(TimedLockMessage message) {
    serversOf.apply(lock).forEach(server -> context.send(server, message));
  }

  @Override
  public boolean lastsFor(Duration work) {
    long plannedWork = config.beginsLongWork() ? 0 : work.toNanos();
    return attempt != null
        && context.nanoTime() - attempt.began + plannedWork < config.validity().toNanos();
  }

  @Override
  public void release(Runnable released) {
    unlockAll();
    released.run();
  }

  /** Leaves the lock to expire. */
  @Override
  public void abandon(Runnable abandoned) {
    attempt = null;
    abandoned.run();
  }

  @Override
  public void start() {
    session = new Session(context.self(), context.random().nextLong());
  }

  /** {@code granting} counts the servers that have granted the lock in the current attempt. */
  private record View(long attempts, int granting) {}

  @Override
  public Record view() {
    return new View(attempts, attempt == null ? 0 : attempt.granting.size());
  }
}
