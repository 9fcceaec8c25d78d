package dev.faultline.protocols.stream.connector;

import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;

/** What the sinks report. */
public sealed interface SinkFact extends Fact {
  /** The sink has finished its recovery and accepts results. */
  record SinkOpened(long attempt, int subtask) implements SinkFact, SilentFact {}

  record ResultWritten(long attempt, int subtask, WindowResult result) implements SinkFact {
    @Override
    public String describe() {
      return "wrote the result of "
          + result.key()
          + " for the window from "
          + result.start()
          + " to "
          + result.end()
          + " ms";
    }
  }

  /** The sink fails its task; the error has Kafka's name. */
  record SinkFailed(long attempt, String error) implements SinkFact, SilentFact {}

  record SinkSnapshot(long attempt, int subtask, long checkpoint, SinkState state)
      implements SinkFact, SilentFact {}

  /** The sink sends InitProducerId, which aborts an open transaction with this id. */
  record FencingRequested(long attempt, int subtask, String transactionalId)
      implements SinkFact, SilentFact {}

  record PreCommitted(long attempt, int subtask, Committable transaction) implements SinkFact {
    @Override
    public String describe() {
      return "pre-committed " + label(transaction);
    }
  }

  record CommitStarted(Committable transaction) implements SinkFact {
    @Override
    public String describe() {
      return "asked to commit " + label(transaction);
    }
  }

  /** Kafka has refused the commit. As in Flink, the job continues without its output. */
  record CommitRefused(Committable transaction) implements SinkFact {
    @Override
    public String describe() {
      return "could not commit " + label(transaction);
    }
  }

  private static String label(Committable transaction) {
    return "transaction "
        + transaction.transactionalId()
        + " of checkpoint "
        + transaction.checkpoint();
  }
}
