package dev.faultline.recording;

import dev.faultline.history.Operation;
import dev.faultline.history.OperationListener;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.NodeLogListener;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the {@linkplain Recording#keepOnlyEndOf tail} of a run whose length is not known yet.
 *
 * <p>The recording skips every event until the run has ended. Meanwhile the calls for the latest
 * events wait in a queue as long as the tail, from which the recording then gets them. A queued
 * event needs a snapshot of its node, so the queue is bypassed while the rate of events shows that
 * the planned end is far away.
 *
 * <p>Until {@link #start}, every call waits: only a run that is set up can say whether its tail
 * suffices.
 */
public final class TailRecorder implements NodeLogListener, OperationListener {
  /** The queue is used from this many tails before the end, since the rate is an estimate. */
  private static final double MARGIN = 1.3;

  private static final int ESTIMATES_PER_TAIL = 10;

  private final Recording recording;
  private final int servers;
  private final int tail;
  private final int estimateInterval;
  private final long durationNanos;
  private final Deque<Call> queue = new ArrayDeque<>();
  private boolean keepsOnlyTail;
  private boolean isQueueing = true;
  private long latestEvent;
  private long latestSkippedEvent;
  private long latestEstimateNanos;

  private record Call(long event, Runnable action) {}

  /** Creates a recorder for a run whose fault phase has this duration. */
  public TailRecorder(Recording recording, int servers, long durationNanos) {
    this.recording = recording;
    this.servers = servers;
    this.tail = Recording.tailLength(servers);
    this.estimateInterval = tail / ESTIMATES_PER_TAIL;
    this.durationNanos = durationNanos;
  }

  /** Decides whether the recording gets only the tail, or all events after all. */
  public void start(boolean onlyTail) {
    keepsOnlyTail = onlyTail;
    if (onlyTail) {
      recording.keepOnlyEndOf(Long.MAX_VALUE, servers);
    } else {
      passOnUpTo(latestEvent);
      isQueueing = false;
    }
  }

  /**
   * Completes the recording with the tail that leads up to an event.
   *
   * @return false if part of that tail has been skipped, because the run ended earlier than
   *     expected
   */
  public boolean finish(long lastEvent) {
    if (!keepsOnlyTail) {
      return true;
    }
    if (latestSkippedEvent > Math.max(0, lastEvent - tail)) {
      return false;
    }
    recording.keepOnlyEndOf(lastEvent, servers);
    passOnUpTo(latestEvent);
    return true;
  }

  private void passOnUpTo(long event) {
    while (!queue.isEmpty() && queue.getFirst().event() <= event) {
      queue.removeFirst().action().run();
    }
  }

  private void estimate(long time) {
    // The lower of the overall and the recent rate, so that a falling load uses the queue in time.
    double nanosPerEvent =
        Math.max(
            (double) time / (double) latestEvent,
            (double) (time - latestEstimateNanos) / estimateInterval);
    latestEstimateNanos = time;
    double marginNanos = MARGIN * tail * nanosPerEvent;
    double remainingNanos = (double) (durationNanos - time);
    if (isQueueing && remainingNanos > 2 * marginNanos) {
      passOnUpTo(latestEvent);
      isQueueing = false;
    } else if (!isQueueing && remainingNanos <= marginNanos) {
      recording.snapshotSkippedStates();
      isQueueing = true;
    }
  }

  private void forward(Runnable call) {
    if (isQueueing) {
      queue.addLast(new Call(latestEvent, call));
    } else {
      call.run();
    }
  }

  @Override
  public void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    latestEvent = event;
    if (keepsOnlyTail && event % estimateInterval == 0) {
      estimate(time);
    }
    if (!isQueueing) {
      latestSkippedEvent = event;
      recording.handled(event, time, kind, node, peer, type, content, cause, message);
      return;
    }
    if (keepsOnlyTail && event - tail > latestSkippedEvent) {
      latestSkippedEvent = event - tail;
      passOnUpTo(latestSkippedEvent);
    }
    forward(() -> recording.handled(event, time, kind, node, peer, type, content, cause, message));
  }

  @Override
  public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {
    if (isQueueing) {
      Optional<Record> snapshot = view.get();
      forward(() -> recording.acted(event, node, () -> snapshot));
    } else {
      recording.acted(event, node, view);
    }
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    forward(() -> recording.reported(fact));
  }

  @Override
  public void reportedSilently(long event, long time, NodeId node, Fact fact) {
    forward(() -> recording.reportedSilently(event, time, node, fact));
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    forward(() -> recording.sent(event, time, from, to, type, content, number));
  }

  @Override
  public void lost(TraceEntry.Lost message) {
    forward(() -> recording.lost(message));
  }

  @Override
  public void held(long number, long time, String why) {
    forward(() -> recording.held(number, time, why));
  }

  @Override
  public void stopped(long event, long time, NodeId node, long unhandled, long writes) {
    forward(() -> recording.stopped(event, time, node, unhandled, writes));
  }

  @Override
  public void stoppedAfter(long event, long time, NodeId node, long unhandled, long writes) {
    forward(() -> recording.stoppedAfter(event, time, node, unhandled, writes));
  }

  @Override
  public void began(long event, long operation) {
    forward(() -> recording.began(event, operation));
  }

  @Override
  public void ended(long event, long operation) {
    forward(() -> recording.ended(event, operation));
  }

  @Override
  public void closed(Operation operation) {
    forward(() -> recording.closed(operation));
  }

  @Override
  public void logged(long event, long time, NodeId node, Fact entry) {
    forward(() -> recording.logged(event, time, node, entry));
  }

  @Override
  public void terminated(long event, long time, NodeId node, String how) {
    forward(() -> recording.terminated(event, time, node, how));
  }

  @Override
  public void failed(long event, long time, NodeId node, String check) {
    forward(() -> recording.failed(event, time, node, check));
  }
}
