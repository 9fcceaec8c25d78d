package dev.faultline.maelstrom.workload.kafka;

import static dev.faultline.maelstrom.workload.kafka.KafkaAnomaly.entry;
import static dev.faultline.maelstrom.workload.kafka.KafkaAnomaly.key;
import static dev.faultline.maelstrom.workload.kafka.KafkaAnomaly.observation;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Assign;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Crash;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Poll;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Rewind;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Entry;
import dev.faultline.maelstrom.workload.kafka.ObservedLog.Placement;
import dev.faultline.maelstrom.workload.kafka.ObservedLog.Read;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the anomalies in the order in which one client sends and polls messages. */
final class OrderAnomalies {
  /** Two messages that a client polled one after the other, in one poll or in two. */
  private record Succession(Placement first, Placement second) {
    String describe(ObservedLog log) {
      boolean isOnePoll = first.operation().id() == second.operation().id();
      return second.operation().client()
          + " polled offset "
          + first.offset()
          + " of "
          + key(log)
          + " and then offset "
          + second.offset()
          + (isOnePoll ? " in the same poll" : ", when it asked for " + (first.offset() + 1));
    }
  }

  private OrderAnomalies() {}

  /** Jepsen's {@code nonmonotonic-poll} and {@code int-nonmonotonic-poll}. */
  static Stream<KafkaAnomaly> nonmonotonicPolls(ObservedLog log) {
    return successions(log).stream()
        .filter(pair -> pair.second.offset() <= pair.first.offset())
        .map(pair ->
            KafkaAnomaly.of(
                "polled offsets do not increase",
                pair.describe(log) + "; offsets must increase",
                pair.first.operation(),
                pair.second.operation()));
  }

  /** Jepsen's {@code poll-skip} and {@code int-poll-skip}. Offsets may be sparse. */
  static Stream<KafkaAnomaly> pollSkips(ObservedLog log) {
    return successions(log).stream()
        .flatMap(pair ->
            log
                .firstWithin(pair.first.offset() + 1, pair.second.offset())
                .map(skipped ->
                    KafkaAnomaly.of(
                        "a poll skips a message",
                        pair.describe(log)
                            + "; it skipped a message, since "
                            + observation(skipped),
                        pair.first.operation(),
                        pair.second.operation(),
                        skipped.operation()))
                .stream());
  }

  private static List<Succession> successions(ObservedLog log) {
    List<Succession> pairs = new ArrayList<>();
    Map<NodeId, Placement> latest = new HashMap<>();
    for (Read read : log.reads()) {
      Placement previous = latest.get(read.poll().client());
      // A client that has crashed or dropped the key since then starts again.
      if (previous != null && previous.offset() + 1 != read.batch().from()) {
        previous = null;
      }
      for (Entry entry : read.batch().entries()) {
        Placement current = new Placement(entry, read.poll());
        if (previous != null) {
          pairs.add(new Succession(previous, current));
        }
        previous = current;
        latest.put(read.poll().client(), current);
      }
    }
    return pairs;
  }

  /** Jepsen's {@code nonmonotonic-send}, which forgets the keys that an assign leaves out. */
  static Stream<KafkaAnomaly> nonmonotonicSends(
      List<Operation> history, Collection<ObservedLog> logs) {
    Map<String, ObservedLog> byKey =
        logs.stream().collect(Collectors.toMap(ObservedLog::key, log -> log));
    Map<Long, Map<Long, Operation>> latestSendsByProcess = new HashMap<>();
    List<KafkaAnomaly> anomalies = new ArrayList<>();
    for (Operation operation : history) {
      if (operation.outcome() instanceof Outcome.Failed) {
        continue;
      }
      Map<Long, Operation> latest =
          latestSendsByProcess.computeIfAbsent(operation.process(), process -> new HashMap<>());
      switch ((KafkaOperation) operation.operation()) {
        case Send send -> {
          ObservedLog log = Objects.requireNonNull(byKey.get(Long.toString(send.key())));
          Optional.ofNullable(latest.put(send.key(), operation))
              .flatMap(earlier -> nonmonotonicSend(log, earlier, operation))
              .ifPresent(anomalies::add);
        }
        case Assign(List<Long> keys) -> latest.keySet().retainAll(Set.copyOf(keys));
        case Rewind(List<Long> keys) -> latest.keySet().retainAll(Set.copyOf(keys));
        case Crash() -> latest.clear();
        case Poll() -> {}
      }
    }
    return anomalies.stream();
  }

  private static Optional<KafkaAnomaly> nonmonotonicSend(
      ObservedLog log, Operation earlier, Operation later) {
    Placement first = log.placementOf(ObservedLog.message(earlier)).orElse(null);
    Placement second = log.placementOf(ObservedLog.message(later)).orElse(null);
    if (first == null || second == null || first.offset() <= second.offset()) {
      return Optional.empty();
    }
    return Optional.of(
        KafkaAnomaly.of(
            "the offsets of sends decrease",
            later.client()
                + " sent two messages to "
                + key(log)
                + ", one after the other, but the log has the first, "
                + entry(first)
                + ", after the second, "
                + entry(second),
            earlier,
            later,
            second.operation()));
  }
}
