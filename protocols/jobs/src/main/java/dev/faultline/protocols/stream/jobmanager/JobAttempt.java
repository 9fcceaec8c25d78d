package dev.faultline.protocols.stream.jobmanager;

import dev.faultline.node.Context;
import dev.faultline.protocols.stream.StreamFact.JobRunning;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.connector.ClosableContext;
import dev.faultline.protocols.stream.rpc.AttemptConnections;
import dev.faultline.protocols.stream.rpc.Checkpoint;
import dev.faultline.protocols.stream.rpc.StreamMessage;
import dev.faultline.protocols.stream.rpc.StreamMessage.Segment;
import dev.faultline.protocols.stream.rpc.TaskMessage.AcknowledgeSource;
import dev.faultline.protocols.stream.rpc.TaskMessage.AcknowledgeWindow;
import dev.faultline.protocols.stream.rpc.TaskMessage.DeployTasks;
import dev.faultline.protocols.stream.rpc.TaskMessage.TaskRunning;
import dev.faultline.protocols.stream.rpc.TaskMessage.ToJobManager;
import dev.faultline.protocols.stream.rpc.TaskMessage.ToTasks;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.ToLongFunction;

/** The job manager's side of one attempt, from its deployment to its failure. */
final class JobAttempt {
  private final ClosableContext<StreamMessage> context;
  private final long number;
  private final List<NodeId> placement;
  private final List<NodeId> taskManagers;
  private final AttemptConnections connections;
  private final CheckpointCoordinator coordinator;
  private int running;

  JobAttempt(
      Context<StreamMessage> node,
      StreamJobSetup setup,
      JobStore store,
      List<NodeId> placement,
      Runnable onCheckpointsExpired) {
    this.context = new ClosableContext<>(node);
    this.number = store.attempt();
    this.placement = placement;
    this.taskManagers = placement.stream().distinct().toList();
    this.connections =
        new AttemptConnections(context, number, message -> handle((ToJobManager) message));
    this.coordinator =
        new CheckpointCoordinator(node, setup, store, this::broadcast, onCheckpointsExpired);
  }

  void deploy(Checkpoint restore, ToLongFunction<NodeId> instance) {
    LocalTimeFactReporter.report(
        context, new JobStarted(number, restore.id(), restore.offsets(), placement));
    for (NodeId node : taskManagers) {
      connections.send(node, new DeployTasks(instance.applyAsLong(node), placement, restore));
    }
  }

  long number() {
    return number;
  }

  List<NodeId> taskManagers() {
    return taskManagers;
  }

  void receive(NodeId from, Segment segment) {
    connections.receive(from, segment);
  }

  private void handle(ToJobManager message) {
    switch (message) {
      case TaskRunning task -> onTaskRunning();
      case AcknowledgeSource ack -> coordinator.onAcknowledge(ack);
      case AcknowledgeWindow ack -> coordinator.onAcknowledge(ack);
    }
  }

  private void onTaskRunning() {
    if (++running == placement.size()) {
      LocalTimeFactReporter.report(context, new JobRunning(number));
      coordinator.start();
    }
  }

  private void broadcast(ToTasks message) {
    taskManagers.forEach(node -> connections.send(node, message));
  }

  void stop() {
    coordinator.stop();
    context.close();
  }
}
