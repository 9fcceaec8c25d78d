package dev.faultline.protocols.stream.taskmanager;

import dev.faultline.flow.NodeHardwareModel;
import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.stream.StreamFact;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.rpc.AttemptConnections;
import dev.faultline.protocols.stream.rpc.StreamMessage;
import dev.faultline.protocols.stream.rpc.TaskMessage.ToJobManager;
import dev.faultline.protocols.stream.rpc.TaskMessage.ToTasks;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * What the tasks of one attempt on one task manager share.
 *
 * @param context runs nothing once the tasks have stopped
 * @param placement the task manager of each subtask
 */
record TaskEnvironment(
    StreamJobSetup setup,
    Context<StreamMessage> context,
    Context<KafkaMessage> kafka,
    NodeHardwareModel hardware,
    long attempt,
    List<NodeId> placement,
    AttemptConnections connections) {
  void sendToSubtask(int index, ToTasks message) {
    connections.send(placement.get(index), message);
  }

  void sendToJobManager(ToJobManager message) {
    connections.send(setup.jobManager(), message);
  }

  void report(StreamFact fact) {
    context.report(fact);
  }
}
