package dev.faultline.protocols.stream.jobmanager;

import dev.faultline.disk.Disk;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.UnexpectedMessageException;
import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobManagerStarted;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.TimingFact.RestartDelayElapsed;
import dev.faultline.protocols.stream.rpc.Checkpoint;
import dev.faultline.protocols.stream.rpc.StreamMessage;
import dev.faultline.protocols.stream.rpc.StreamMessage.CancelTasks;
import dev.faultline.protocols.stream.rpc.StreamMessage.DisconnectTaskManager;
import dev.faultline.protocols.stream.rpc.StreamMessage.ForTaskManager;
import dev.faultline.protocols.stream.rpc.StreamMessage.HeartbeatRequest;
import dev.faultline.protocols.stream.rpc.StreamMessage.HeartbeatResponse;
import dev.faultline.protocols.stream.rpc.StreamMessage.KafkaFrame;
import dev.faultline.protocols.stream.rpc.StreamMessage.RegisterTaskManager;
import dev.faultline.protocols.stream.rpc.StreamMessage.Segment;
import dev.faultline.protocols.stream.rpc.StreamMessage.TasksStopped;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The job manager. The shuffle connects all tasks, so any failure restarts all of them from the
 * latest complete checkpoint.
 */
public final class JobManagerNode
    implements Node<StreamMessage>, ConnectionListener<StreamMessage> {
  /** How often it repeats cancellations and looks for task managers while no attempt runs. */
  public static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  private enum Status {
    RESTARTING,
    WAITING_FOR_SLOTS,
    RUNNING,
    FAILED
  }

  private final Context<StreamMessage> context;
  private final StreamJobSetup setup;
  private final JobStore store;
  private final TaskManagerRegistry registry;
  private final RestartBackoff backoff;
  private final Timer restartDelay;
  private final Timer retry;

  /** The task managers that may still run the ended attempt. The next one waits for them. */
  private final Set<NodeId> cancelling = new LinkedHashSet<>();

  private Status status = Status.RESTARTING;
  private long endedAttempt;
  private @Nullable JobAttempt attempt;

  /** Until the first retry it waits for all task managers, so latency does not decide placement. */
  private boolean awaitsAllTaskManagers = true;

  public JobManagerNode(Context<StreamMessage> context, StreamJobSetup setup) {
    this.context = context;
    this.setup = setup;
    this.store = new JobStore(context.disk(), Checkpoint.initial(setup));
    this.registry =
        new TaskManagerRegistry(context, setup, () -> endedAttempt, this::onTaskManagerLost);
    this.backoff = new RestartBackoff(setup.flink());
    this.restartDelay = context.timer("restart delay", this::restart);
    this.retry = context.timer("retry", this::onRetry);
  }

  /** Submits the job. */
  public static void format(Disk disk) {
    JobStore.format(disk);
  }

  @Override
  public void start() {
    boolean intact = store.recover();
    LocalTimeFactReporter.report(context, new JobManagerStarted());
    registry.start();
    if (!intact) {
      LocalTimeFactReporter.report(
          context,
          new JobFailed(store.attempt(), FailureCause.METADATA_LOST, /* terminal= */ true));
    }
    if (!intact || store.hasFailed()) {
      status = Status.FAILED;
      // A recovered failure may not be durable yet, so later attempts must remain possible.
      endedAttempt = intact ? store.attempt() : Long.MAX_VALUE;
    } else {
      prepareAttempt();
    }
  }

  @Override
  public void receive(NodeId from, StreamMessage message) {
    switch (message) {
      case Segment segment -> {
        if (attempt != null) {
          attempt.receive(from, segment);
        }
      }
      case RegisterTaskManager register -> registry.requestHeartbeat(from);
      case HeartbeatResponse response -> registry.onResponse(from, response);
      case DisconnectTaskManager(long instance) -> registry.onDisconnect(from, instance);
      case TasksStopped stopped -> onTasksStopped(from, stopped);
      case ForTaskManager other -> throw new UnexpectedMessageException("the job manager", other);
      case KafkaFrame other -> throw new UnexpectedMessageException("the job manager", other);
    }
    deployIfPossible();
  }

  private void onTasksStopped(NodeId from, TasksStopped stopped) {
    if (attempt != null && stopped.attempt() == attempt.number()) {
      fail(stopped.cause());
    }
    if (stopped.attempt() >= endedAttempt) {
      cancelling.remove(from);
    }
  }

  private void onTaskManagerLost(NodeId node, FailureCause cause) {
    if (attempt != null && attempt.taskManagers().contains(node)) {
      fail(cause);
    }
    cancelling.remove(node);
    context.defer(this::deployIfPossible);
  }

  private void fail(FailureCause cause) {
    JobAttempt failed = Objects.requireNonNull(attempt);
    attempt = null;
    failed.stop();
    endedAttempt = failed.number();
    cancelling.addAll(failed.taskManagers());
    sendCancellations();
    Optional<Duration> delay = backoff.onFailure(context.nanoTime(), context.random());
    LocalTimeFactReporter.report(context, new JobFailed(endedAttempt, cause, delay.isEmpty()));
    status = delay.isPresent() ? Status.RESTARTING : Status.FAILED;
    delay.ifPresentOrElse(restartDelay::restart, store::markFailed);
  }

  private void restart() {
    backoff.onRestart(context.nanoTime());
    LocalTimeFactReporter.report(context, new RestartDelayElapsed());
    prepareAttempt();
  }

  /** The sync also makes the recovered metadata durable before any task manager learns of it. */
  private void prepareAttempt() {
    store.nextAttempt(() -> {
      endedAttempt = store.attempt() - 1;
      status = Status.WAITING_FOR_SLOTS;
      requestSlots();
    });
  }

  private void onRetry() {
    awaitsAllTaskManagers = false;
    requestSlots();
  }

  private void requestSlots() {
    deployIfPossible();
    if (status == Status.WAITING_FOR_SLOTS) {
      sendCancellations();
      registry.unregistered().forEach(registry::requestHeartbeat);
      retry.restart(RETRY_INTERVAL);
    }
  }

  private void sendCancellations() {
    cancelling.forEach(node -> context.send(node, new CancelTasks(endedAttempt)));
  }

  private void deployIfPossible() {
    if (status == Status.WAITING_FOR_SLOTS
        && cancelling.isEmpty()
        && (!awaitsAllTaskManagers || registry.unregistered().isEmpty())) {
      registry.allocateSlots().ifPresent(this::deploy);
    }
  }

  private void deploy(List<NodeId> placement) {
    status = Status.RUNNING;
    awaitsAllTaskManagers = false;
    retry.cancel();
    attempt =
        new JobAttempt(
            context, setup, store, placement, () -> fail(FailureCause.CHECKPOINTS_EXPIRED));
    attempt.deploy(store.latest(), registry::instance);
  }

  @Override
  public void refused(NodeId peer, StreamMessage message) {
    if (message instanceof HeartbeatRequest request) {
      registry.onRefused(peer, request);
    }
  }

  /** As in Flink, only heartbeats decide whether a task manager is lost. */
  @Override
  public void disconnected(NodeId peer) {}

  private record View(Status status, long attempt, long checkpoint, List<NodeId> unregistered) {}

  @Override
  public Record view() {
    return new View(status, store.attempt(), store.latest().id(), registry.unregistered());
  }
}
