package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Crash;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Poll;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Rewind;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import dev.faultline.workload.FinalOperations;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/** One client's polls of every log, from its start to the highest offset that is known. */
final class FinalPolls implements FinalOperations {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final UnpolledKeys remaining = new UnpolledKeys();

  FinalPolls(Collection<ObservedLog> logs) {
    for (ObservedLog log : logs) {
      // A key without sends is one that a node made up.
      if (!log.sends().isEmpty()) {
        long key = ((Send) log.sends().getFirst().operation()).key();
        log.highestOffset().ifPresent(offset -> remaining.sent(key, offset));
      }
    }
  }

  @Override
  public Optional<Record> next(Optional<Operation> previous, Duration elapsed) {
    Optional<Outcome<?>> outcome = previous.map(Operation::outcome);
    if (outcome.orElse(null) instanceof Outcome.Ok<?>(Polled polled)) {
      remaining.polled(polled);
    }
    if (remaining.isEmpty() || elapsed.compareTo(TIME_LIMIT) >= 0) {
      return Optional.empty();
    }
    // Jepsen restarts each client first, which counts in the figures per operation.
    if (previous.isEmpty()) {
      return Optional.of(new Crash());
    }
    // An unknown outcome restarts the client too, which then has no keys.
    boolean hasKeys =
        !(previous.get().operation() instanceof Crash
            || previous.get().outcome() instanceof Outcome.Unknown);
    return Optional.of(hasKeys ? new Poll() : new Rewind(remaining.keys()));
  }

  @Override
  public Duration intervalAfter(Record operation) {
    return operation instanceof Poll ? INTERVAL : Duration.ZERO;
  }
}
