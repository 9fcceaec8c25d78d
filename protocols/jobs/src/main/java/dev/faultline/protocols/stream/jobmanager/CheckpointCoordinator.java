package dev.faultline.protocols.stream.jobmanager;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.stream.StreamFact.CheckpointAborted;
import dev.faultline.protocols.stream.StreamFact.CheckpointCompleted;
import dev.faultline.protocols.stream.StreamFact.CheckpointTriggered;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.TimingFact.CheckpointAcknowledged;
import dev.faultline.protocols.stream.TimingFact.CheckpointBegun;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.rpc.Checkpoint;
import dev.faultline.protocols.stream.rpc.Checkpoint.SourceState;
import dev.faultline.protocols.stream.rpc.Checkpoint.WindowState;
import dev.faultline.protocols.stream.rpc.StreamMessage;
import dev.faultline.protocols.stream.rpc.TaskMessage.AcknowledgeSource;
import dev.faultline.protocols.stream.rpc.TaskMessage.AcknowledgeWindow;
import dev.faultline.protocols.stream.rpc.TaskMessage.NotifyCheckpointComplete;
import dev.faultline.protocols.stream.rpc.TaskMessage.ToTasks;
import dev.faultline.protocols.stream.rpc.TaskMessage.TriggerCheckpoint;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Triggers and completes the checkpoints of one attempt. Each task acknowledges them in order, so
 * they complete in order.
 */
final class CheckpointCoordinator {
  private static final class Pending {
    final SortedMap<Integer, SourceState> sources = new TreeMap<>();
    final SortedMap<Integer, WindowState> windows = new TreeMap<>();
  }

  private final Context<StreamMessage> context;
  private final StreamJobSetup setup;
  private final FlinkConfig config;
  private final JobStore store;
  private final long attempt;
  private final Consumer<ToTasks> broadcast;
  private final Runnable failJob;
  private final Timer interval;
  private final TimerQueue<Long> timeouts;
  private final SortedMap<Long, Pending> pending = new TreeMap<>();

  /** The pending checkpoints, and those that wait for the store before or afterwards. */
  private int inProgress;

  private boolean requested;
  private boolean stopped;
  private long earliestNext;
  private long expiredInARow;

  CheckpointCoordinator(
      Context<StreamMessage> context,
      StreamJobSetup setup,
      JobStore store,
      Consumer<ToTasks> broadcast,
      Runnable failJob) {
    this.context = context;
    this.setup = setup;
    this.config = setup.flink();
    this.store = store;
    this.attempt = store.attempt();
    this.broadcast = broadcast;
    this.failJob = failJob;
    this.interval = context.timer("checkpoint interval", this::onInterval);
    this.timeouts = new TimerQueue<>(context, "checkpoint timeout", this::expire);
    this.earliestNext = context.nanoTime();
  }

  /** Schedules the first checkpoint, at a random time between the pause and the interval. */
  void start() {
    if (config.checkpointInterval().isPresent()) {
      interval.restart(
          config
              .minPause()
              .plus(
                  TimerPhase.firstDelay(
                      context, config.checkpointPeriod().minus(config.minPause()))));
    }
  }

  private void onInterval() {
    interval.restart(config.checkpointPeriod());
    requested = true;
    beginIfRequested();
  }

  /**
   * CheckpointRequestDecider: a request waits for its turn, and an early one moves the schedule.
   */
  private void beginIfRequested() {
    if (!requested || inProgress >= config.maxConcurrentCheckpoints()) {
      return;
    }
    requested = false;
    long remainingPause = earliestNext - context.nanoTime();
    if (remainingPause > 0) {
      interval.restart(remainingPause);
      return;
    }
    inProgress++;
    LocalTimeFactReporter.report(context, new CheckpointBegun());
    store.nextCheckpointId(this::trigger);
  }

  private void trigger(long checkpoint) {
    if (!stopped) {
      pending.put(checkpoint, new Pending());
      timeouts.set(checkpoint, config.checkpointTimeout());
      LocalTimeFactReporter.report(context, new CheckpointTriggered(attempt, checkpoint));
      broadcast.accept(new TriggerCheckpoint(checkpoint));
    }
  }

  void onAcknowledge(AcknowledgeSource ack) {
    acknowledge(ack.checkpoint(), states -> states.sources.put(ack.source(), ack.state()));
  }

  void onAcknowledge(AcknowledgeWindow ack) {
    acknowledge(ack.checkpoint(), states -> states.windows.put(ack.subtask(), ack.state()));
  }

  private void acknowledge(long checkpoint, Consumer<Pending> addState) {
    Pending states = pending.get(checkpoint);
    if (states == null) {
      return; // It has expired.
    }
    addState.accept(states);
    if (setup
        .rules()
        .isFullyAcknowledged(
            states.sources.size() + states.windows.size(), 2 * config.parallelism())) {
      pending.remove(checkpoint);
      timeouts.cancel(checkpoint);
      LocalTimeFactReporter.report(context, new CheckpointAcknowledged(checkpoint));
      store.add(
          new Checkpoint(
              checkpoint,
              List.copyOf(states.sources.values()),
              List.copyOf(states.windows.values())),
          () -> complete(checkpoint));
    }
  }

  /** A durable checkpoint is complete even if its attempt has failed during the write. */
  private void complete(long checkpoint) {
    LocalTimeFactReporter.report(context, new CheckpointCompleted(attempt, checkpoint));
    if (!stopped) {
      inProgress--;
      expiredInARow = 0;
      earliestNext = context.nanoTime() + config.minPause().toNanos();
      broadcast.accept(new NotifyCheckpointComplete(checkpoint));
      beginIfRequested();
    }
  }

  private void expire(long checkpoint) {
    pending.remove(checkpoint);
    inProgress--;
    LocalTimeFactReporter.report(
        context, new CheckpointAborted(attempt, checkpoint, /* expired= */ true));
    if (++expiredInARow > config.tolerableFailedCheckpoints()) {
      failJob.run();
    } else {
      beginIfRequested();
    }
  }

  void stop() {
    stopped = true;
    interval.cancel();
    for (long checkpoint : pending.keySet()) {
      timeouts.cancel(checkpoint);
      LocalTimeFactReporter.report(
          context, new CheckpointAborted(attempt, checkpoint, /* expired= */ false));
    }
    pending.clear();
  }
}
