package dev.faultline.metrics;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.Counted;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.history.UnsentReason;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * What a system does in a {@link ScriptedRun}. Times are milliseconds, and a period selects
 * operations by when they are scheduled.
 */
sealed interface Behaviour {
  Outcome<?> OK = new Outcome.Ok<>("yes");
  Outcome<?> ERROR = new Outcome.Failed<>("no");

  /** The operations of a period end in this way, after a time that depends on their own. */
  record Answers(
      LongPredicate when,
      Outcome<?> outcome,
      OperationClass type,
      LongUnaryOperator takes,
      Optional<UnsentReason> unsent)
      implements Behaviour {
    Answers(LongPredicate when, Outcome<?> outcome, OperationClass type, LongUnaryOperator takes) {
      this(when, outcome, type, takes, Optional.empty());
    }

    /** Keeps only the operations at the multiples of a time. */
    Answers every(long period) {
      return where(time -> time % period == 0);
    }

    Answers where(LongPredicate condition) {
      return new Answers(when.and(condition), outcome, type, takes, unsent);
    }

    Answers after(long latency) {
      return new Answers(when, outcome, type, time -> latency, unsent);
    }
  }

  record Reports(long time, NodeId node, List<Fact> facts) implements Behaviour {}

  record Order(BusinessOutcome outcome) implements Counted {
    @Override
    public String countedAs() {
      return outcome.key();
    }

    @Override
    public Optional<BusinessOutcome> businessOutcome() {
      return Optional.of(outcome);
    }
  }

  record Suspected(NodeId suspect) implements Detection {}

  record Executed(long requestKey) implements Effectuation {}

  record Discarded(long writes) implements Fact {}

  static Answers answering(long from, long to, Outcome<?> outcome, OperationClass type) {
    return new Answers(time -> from <= time && time < to, outcome, type, time -> 2);
  }

  static Answers serving(long from, long to) {
    return answering(from, to, OK, OperationClass.SUCCEEDED);
  }

  static Answers failing(long from, long to) {
    return answering(from, to, ERROR, OperationClass.FAILED);
  }

  static Answers timingOut(long from, long to, long timeout) {
    return answering(from, to, new Outcome.Unknown<>(), OperationClass.TIMED_OUT).after(timeout);
  }

  static Answers ordering(long from, long to, BusinessOutcome outcome) {
    return answering(from, to, new Outcome.Ok<>(new Order(outcome)), outcome.operationClass());
  }

  static Answers neverStarting(long from, long to) {
    return notSending(from, to, UnsentReason.CLIENT_BUSY, OperationClass.NEVER_STARTED);
  }

  static Answers clientDown(long from, long to) {
    return notSending(from, to, UnsentReason.CLIENT_DOWN, OperationClass.CLIENT_DIED);
  }

  private static Answers notSending(long from, long to, UnsentReason reason, OperationClass type) {
    Answers sent = answering(from, to, reason.outcome(), type);
    return new Answers(sent.when(), sent.outcome(), type, sent.takes(), Optional.of(reason));
  }

  static Answers taking(long from, long to, long latency) {
    return serving(from, to).after(latency);
  }

  /** The operations succeed at the end of the period. */
  static Answers stalling(long from, long to) {
    return new Answers(serving(from, to).when(), OK, OperationClass.SUCCEEDED, time -> to - time);
  }

  /** The wait grows by half of the time that has passed. */
  static Answers queueing(long from, long to) {
    return new Answers(
        serving(from, to).when(), OK, OperationClass.SUCCEEDED, time -> 2 + (time - from) / 2);
  }

  static Reports suspecting(long time, String suspect) {
    return suspecting(time, "monitor", suspect);
  }

  static Reports suspecting(long time, String node, String suspect) {
    return new Reports(time, NodeId.of(node), List.of(new Suspected(NodeId.of(suspect))));
  }

  static Reports repeating(long time, int requests) {
    return reporting(
        time,
        IntStream.range(0, 2 * requests)
            .mapToObj(i -> new Executed(1000 * time + i / 2))
            .toArray(Fact[]::new));
  }

  static Reports losingWrites(long time, long writes) {
    return reporting(time, new Discarded(writes));
  }

  static Reports reporting(long time, Fact... facts) {
    return new Reports(time, NodeId.of("n1"), List.of(facts));
  }
}
