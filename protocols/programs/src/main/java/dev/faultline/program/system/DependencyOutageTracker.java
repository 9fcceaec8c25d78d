package dev.faultline.program.system;

import dev.faultline.fault.FaultHistory;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether a server exits because of an outage of a server that it depends on. Such an exit
 * is no violation: many services fail fast, and rely on a supervisor.
 */
final class DependencyOutageTracker {
  /** How long after an outage a process that has completed its start may begin to exit. */
  static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

  /** The same for a process that may or may not have completed it, because it gives no sign. */
  private static final Duration GRACE_PERIOD_OF_START = Duration.ofSeconds(15);

  private final Context<?> context;
  private final StartSequence sequence;
  private final Duration startsWithin;
  private long startedAt;
  private Optional<NodeId> missingAtStart = Optional.empty();
  private Optional<NodeId> cause = Optional.empty();

  DependencyOutageTracker(Context<?> context, StartSequence sequence, Duration startsWithin) {
    this.context = context;
    this.sequence = sequence;
    this.startsWithin = startsWithin;
  }

  void processStarted() {
    startedAt = now();
    missingAtStart = sequence.unreadyDependency();
    cause = Optional.empty();
  }

  private long now() {
    return RunScopedState.virtualNanos(context);
  }

  /** Notes a step towards the exit. The first one counts, because shutdown hooks may take long. */
  void exiting() {
    cause = cause.or(sequence::unreadyDependency).or(this::recentlyOut).or(this::outDuringStart);
  }

  /** Returns the server whose outage explains the exit of the latest process, if any. */
  Optional<NodeId> cause() {
    return cause;
  }

  private Optional<NodeId> recentlyOut() {
    long from = Math.max(startedAt, now() - GRACE_PERIOD.toNanos());
    return hitSince(from, fault -> isOutage(fault.kind()));
  }

  private static boolean isOutage(FaultKind kind) {
    return kind.haltsNodes() || cutsLinks(kind);
  }

  private static boolean cutsLinks(FaultKind kind) {
    return kind == FaultKind.PARTITION || kind == FaultKind.CLOG;
  }

  /** A start rarely retries, so a single reset or error can end it, even after a long timeout. */
  private Optional<NodeId> outDuringStart() {
    if (sequence.hasCompletedStart()) {
      return Optional.empty();
    }
    boolean isStarting = sequence.showsEndOfStart();
    long until = isStarting ? Long.MAX_VALUE : startedAt + startsWithin.toNanos();
    long from =
        isStarting ? startedAt : Math.max(startedAt, now() - GRACE_PERIOD_OF_START.toNanos());
    return missingAtStart
        .filter(any -> from == startedAt)
        .or(() ->
            hitSince(from, fault -> fault.kind() != FaultKind.CLOCK && fault.from() <= until));
  }

  private Optional<NodeId> hitSince(long from, Predicate<FaultSpan> counts) {
    return FaultHistory.of(context).spans().stream()
        .filter(fault -> fault.skipped().isEmpty() && fault.spent() >= from && counts.test(fault))
        .flatMap(
            fault -> sequence.dependencies().stream().filter(server -> hits(fault, server, from)))
        .findFirst();
  }

  /** A partition between other nodes may name the server too. */
  private boolean hits(FaultSpan fault, NodeId server, long from) {
    return fault.affected().explains(context.self(), server)
        && (!cutsLinks(fault.kind())
            || FaultHistory.of(context)
                .hasBlocked(context.self(), server, Math.max(from, fault.from())));
  }
}
