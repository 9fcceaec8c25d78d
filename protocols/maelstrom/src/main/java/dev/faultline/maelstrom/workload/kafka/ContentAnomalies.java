package dev.faultline.maelstrom.workload.kafka;

import static dev.faultline.maelstrom.workload.kafka.KafkaAnomaly.key;
import static dev.faultline.maelstrom.workload.kafka.KafkaAnomaly.message;
import static dev.faultline.maelstrom.workload.kafka.KafkaAnomaly.observation;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.kafka.ObservedLog.Placement;
import dev.faultline.maelstrom.workload.kafka.ObservedLog.Read;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds the anomalies in what a log contains. */
final class ContentAnomalies {
  private ContentAnomalies() {}

  /** Jepsen's {@code inconsistent-offsets}. */
  static Stream<KafkaAnomaly> sharedOffsets(ObservedLog log) {
    return conflicts(log, "two messages at one offset", log::firstAtOffsetOf);
  }

  /** Jepsen's {@code duplicate}. */
  static Stream<KafkaAnomaly> duplicates(ObservedLog log) {
    return conflicts(
        log, "one message at two offsets", each -> log.placementOf(each.msg()).orElseThrow());
  }

  private static Stream<KafkaAnomaly> conflicts(
      ObservedLog log, String what, UnaryOperator<Placement> first) {
    return log.placements().stream()
        .filter(each -> !first.apply(each).entry().equals(each.entry()))
        .map(second -> conflict(log, what, first.apply(second), second));
  }

  private static KafkaAnomaly conflict(
      ObservedLog log, String what, Placement first, Placement second) {
    return KafkaAnomaly.of(
        what,
        key(log) + " has " + what + ": " + observation(first) + ", but " + observation(second),
        first.operation(),
        second.operation());
  }

  /** Jepsen's {@code G1a}. */
  static Stream<KafkaAnomaly> abortedReads(ObservedLog log) {
    return log.firstPolls().entrySet().stream()
        .flatMap(polled -> abortedRead(log, polled.getKey(), polled.getValue()).stream());
  }

  private static Optional<KafkaAnomaly> abortedRead(ObservedLog log, String msg, Operation poll) {
    return log.sender(msg)
        .flatMap(send ->
            send.outcome() instanceof Outcome.Failed<?>(String why)
                ? Optional.of(
                    KafkaAnomaly.of(
                        "a message of a failed send",
                        polled(log, msg, poll)
                            + ", although "
                            + send.client()
                            + "'s send of it failed with the definite error "
                            + why,
                        poll,
                        send))
                : Optional.empty());
  }

  /** Jepsen's {@code G1c-realtime}, and the messages without a send on which its checker fails. */
  static Stream<KafkaAnomaly> unsentMessages(ObservedLog log) {
    return log.firstPolls().entrySet().stream()
        .flatMap(polled -> unsentMessage(log, polled.getKey(), polled.getValue()).stream());
  }

  private static Optional<KafkaAnomaly> unsentMessage(ObservedLog log, String msg, Operation poll) {
    Optional<Operation> send = log.sender(msg);
    if (send.isPresent() && send.get().invoked() <= poll.completed()) {
      return Optional.empty();
    }
    return Optional.of(
        KafkaAnomaly.of(
            "a message that had not been sent",
            polled(log, msg, poll) + ", to which no client had sent it",
            poll));
  }

  private static String polled(ObservedLog log, String msg, Operation poll) {
    return poll.client() + " polled " + message(msg) + " from " + key(log);
  }

  /** Returns the acknowledged sends whose messages no poll returned. */
  static Stream<Operation> unpolledSends(ObservedLog log) {
    return log.sends().stream()
        .filter(send -> send.outcome() instanceof Outcome.Ok)
        .filter(send -> !log.firstPolls().containsKey(ObservedLog.message(send)));
  }

  /**
   * Jepsen's {@code lost-write} if a poll passed the offset, and otherwise its {@code unseen}.
   *
   * @param isCatchingUp whether further polls might reach the offsets that none has passed
   */
  static Stream<KafkaAnomaly> lostWrites(
      ObservedLog log, Operation lastPoll, boolean isCatchingUp) {
    return unpolledSends(log)
        .map(send -> log.placementOf(ObservedLog.message(send)).orElseThrow())
        .filter(sent ->
            !isCatchingUp
                || log.reads().stream()
                    .anyMatch(read -> sent.offset() <= read.batch().highestOffset()))
        .map(sent -> lostWrite(log, sent, lastPoll));
  }

  private static KafkaAnomaly lostWrite(ObservedLog log, Placement sent, Operation lastPoll) {
    String claim = observation(sent) + " of " + key(log) + ", but no poll ever returned it";
    for (Read read : log.reads().reversed()) {
      long highest = read.batch().highestOffset();
      if (read.batch().from() <= sent.offset() && sent.offset() <= highest) {
        return KafkaAnomaly.of(
            "an acknowledged message is lost",
            claim
                + "; "
                + read.poll().client()
                + " polled from offset "
                + read.batch().from()
                + " up to "
                + highest
                + " without it",
            sent.operation(),
            read.poll());
      }
    }
    return KafkaAnomaly.of(
        "an acknowledged message is lost",
        claim + ", not even " + lastPoll.client() + "'s last one after the recovery",
        sent.operation(),
        lastPoll);
  }

  /** Jepsen's {@code unseen}, where it is due to polls that fail. */
  static KafkaAnomaly failedFinalPolls(Operation lastPoll) {
    String outcome =
        lastPoll.outcome() instanceof Outcome.Failed<?>(String why)
            ? "failed with the error " + why
            : "has an unknown outcome";
    return KafkaAnomaly.of(
        "no final poll succeeded",
        "acknowledged messages were never polled, because no poll succeeded after the recovery; "
            + lastPoll.client()
            + "'s last one "
            + outcome,
        lastPoll);
  }
}
