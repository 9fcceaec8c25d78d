package dev.faultline.protocols.stream.rpc;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.stream.FailureCause;

/** What the nodes of a stream job send each other. */
public sealed interface StreamMessage {
  sealed interface ForJobManager extends StreamMessage {}

  sealed interface ForTaskManager extends StreamMessage {}

  /** A message of {@link AttemptConnections}. */
  sealed interface Segment extends StreamMessage {
    long attempt();
  }

  record KafkaFrame(KafkaMessage content) implements StreamMessage, Envelope {}

  /** Sequence numbers count from 0 for each attempt, sender and receiver. */
  record TaskFrame(TaskMessage content, long attempt, long sequence) implements Segment, Envelope {}

  /** Acknowledges all frames before {@code next}. */
  record FrameAck(long attempt, long next) implements Segment {}

  /** A task manager has started, and asks for a heartbeat request. */
  record RegisterTaskManager() implements ForJobManager {}

  /** A task manager is shutting down. */
  record DisconnectTaskManager(long instance) implements ForJobManager {}

  /**
   * Asks a task manager whether it is alive.
   *
   * @param jobManager identifies the sender's incarnation
   * @param number grows with each request of that incarnation
   * @param endedAttempt tasks of this attempt and of earlier ones must stop
   */
  record HeartbeatRequest(long jobManager, long number, long endedAttempt)
      implements ForTaskManager {}

  /** Answers a request; {@code instance} identifies the task manager's incarnation. */
  record HeartbeatResponse(long jobManager, long number, long instance) implements ForJobManager {}

  record CancelTasks(long attempt) implements ForTaskManager {}

  /** The sender runs no tasks of this attempt, and never will. */
  record TasksStopped(long attempt, FailureCause cause) implements ForJobManager {}
}
