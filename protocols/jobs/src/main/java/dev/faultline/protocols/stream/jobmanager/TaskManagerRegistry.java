package dev.faultline.protocols.stream.jobmanager;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.TaskManagerLost;
import dev.faultline.protocols.stream.StreamFact.TaskManagerRegistered;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.TimingFact.HeartbeatReceived;
import dev.faultline.protocols.stream.TimingFact.HeartbeatRefused;
import dev.faultline.protocols.stream.TimingFact.HeartbeatsRequested;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.rpc.StreamMessage;
import dev.faultline.protocols.stream.rpc.StreamMessage.HeartbeatRequest;
import dev.faultline.protocols.stream.rpc.StreamMessage.HeartbeatResponse;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Tracks by heartbeats which task managers are alive, and allocates their slots. */
final class TaskManagerRegistry {
  private static final class Member {
    boolean registered;
    long instance;
    int refusals;

    /** Answers to this request and to earlier ones are out of date. */
    long answered;
  }

  private final Context<StreamMessage> context;
  private final FlinkConfig config;
  private final LongSupplier endedAttempt;
  private final BiConsumer<NodeId, FailureCause> onLost;
  private final Map<NodeId, Member> members = new LinkedHashMap<>();
  private final TimerQueue<NodeId> timeouts;
  private long incarnation;
  private long requests;

  TaskManagerRegistry(
      Context<StreamMessage> context,
      StreamJobSetup setup,
      LongSupplier endedAttempt,
      BiConsumer<NodeId, FailureCause> onLost) {
    this.context = context;
    this.config = setup.flink();
    this.endedAttempt = endedAttempt;
    this.onLost = onLost;
    this.timeouts =
        new TimerQueue<>(
            context, "heartbeat timeout", node -> lose(node, FailureCause.HEARTBEAT_TIMEOUT));
    setup.taskManagers().forEach(node -> members.put(node, new Member()));
  }

  void start() {
    incarnation = context.random().nextLong();
    PeriodicTimer.start(
        context,
        "heartbeat",
        config.heartbeatInterval(),
        () -> {
          LocalTimeFactReporter.report(context, new HeartbeatsRequested());
          members.keySet().forEach(this::requestHeartbeat);
        });
  }

  void requestHeartbeat(NodeId node) {
    context.send(node, new HeartbeatRequest(incarnation, ++requests, endedAttempt.getAsLong()));
  }

  void onResponse(NodeId node, HeartbeatResponse response) {
    Member member = member(node);
    if (response.jobManager() != incarnation || response.number() <= member.answered) {
      return;
    }
    if (member.instance != response.instance()) {
      lose(node, FailureCause.TASK_MANAGER_RESTARTED);
    }
    member.answered = response.number();
    member.instance = response.instance();
    member.refusals = 0;
    timeouts.set(node, config.heartbeatTimeout());
    LocalTimeFactReporter.report(context, new HeartbeatReceived(node));
    if (!member.registered) {
      member.registered = true;
      LocalTimeFactReporter.report(context, new TaskManagerRegistered(node));
    }
  }

  void onRefused(NodeId node, HeartbeatRequest request) {
    Member member = member(node);
    if (member.registered
        && request.jobManager() == incarnation
        && request.number() > member.answered) {
      member.answered = request.number();
      LocalTimeFactReporter.report(context, new HeartbeatRefused(node));
      if (++member.refusals == config.rpcFailureThreshold()) {
        lose(node, FailureCause.HEARTBEATS_REFUSED);
      }
    }
  }

  void onDisconnect(NodeId node, long instance) {
    Member member = member(node);
    if (member.instance == instance) {
      member.answered = requests;
      lose(node, FailureCause.TASK_MANAGER_STOPPED);
    }
  }

  private void lose(NodeId node, FailureCause cause) {
    Member member = member(node);
    if (member.registered) {
      member.registered = false;
      timeouts.cancel(node);
      LocalTimeFactReporter.report(context, new TaskManagerLost(node, cause));
      onLost.accept(node, cause);
    }
  }

  List<NodeId> unregistered() {
    return members.keySet().stream().filter(node -> !member(node).registered).toList();
  }

  long instance(NodeId node) {
    return member(node).instance;
  }

  /** Returns the task manager of each subtask, filling one after another; empty without slots. */
  Optional<List<NodeId>> allocateSlots() {
    List<NodeId> slots =
        members.keySet().stream()
            .filter(node -> member(node).registered)
            .flatMap(node -> Collections.nCopies(config.slots(), node).stream())
            .limit(config.parallelism())
            .toList();
    return slots.size() == config.parallelism() ? Optional.of(slots) : Optional.empty();
  }

  private Member member(NodeId node) {
    return Objects.requireNonNull(members.get(node));
  }
}
