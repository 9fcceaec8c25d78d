package dev.faultline.protocols.stream.rpc;

import dev.faultline.network.Sized;
import dev.faultline.protocols.stream.rpc.Checkpoint.SourceState;
import dev.faultline.protocols.stream.rpc.Checkpoint.WindowState;
import dev.faultline.values.NodeId;
import java.util.List;

/** A message within one attempt. {@link AttemptConnections} delivers it once and in order. */
public sealed interface TaskMessage {
  sealed interface ToTasks extends TaskMessage {}

  sealed interface ToJobManager extends TaskMessage {}

  /**
   * The first message of an attempt.
   *
   * @param instance the incarnation of the task manager that offered the slots
   * @param placement the task manager of each subtask
   */
  record DeployTasks(long instance, List<NodeId> placement, Checkpoint restore) implements ToTasks {
    public DeployTasks {
      placement = List.copyOf(placement);
    }
  }

  record TriggerCheckpoint(long checkpoint) implements ToTasks {}

  record NotifyCheckpointComplete(long checkpoint) implements ToTasks {}

  /** One network buffer, which costs the sender one credit. */
  record DataBuffer(int source, int subtask, List<StreamElement> elements, long bytes)
      implements ToTasks, Sized {
    public DataBuffer {
      elements = List.copyOf(elements);
    }
  }

  /** The receiver of a channel has this many more free buffers. */
  record AddCredit(int source, int subtask, int credit) implements ToTasks {}

  /** A barrier that needs no credit and overtakes the buffers at both ends of its channel. */
  record UnalignedBarrier(int source, int subtask, long checkpoint) implements ToTasks {}

  /** A window subtask has restored its state and opened its sink. */
  record TaskRunning(int subtask) implements ToJobManager {}

  record AcknowledgeSource(long checkpoint, int source, SourceState state)
      implements ToJobManager {}

  record AcknowledgeWindow(long checkpoint, int subtask, WindowState state)
      implements ToJobManager {}
}
