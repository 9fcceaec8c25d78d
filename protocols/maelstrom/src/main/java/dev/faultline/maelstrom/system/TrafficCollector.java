package dev.faultline.maelstrom.system;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.maelstrom.workload.LimitExceeded;
import dev.faultline.maelstrom.workload.MalformedReply;
import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes Maelstrom's figures of the network and of availability. As there, they cover the whole
 * run with its set-up and final operations, and a message to or from a service is one of servers.
 */
final class TrafficCollector implements MetricCollector {
  record Sent(boolean involvesClient) implements SilentFact {}

  record Received(boolean involvesClient) implements SilentFact {}

  record Invoked() implements SilentFact {}

  record Succeeded() implements SilentFact {}

  private static final String NO_OPERATIONS = "no operation was invoked";
  private static final Metric OK_FRACTION =
      new Metric("okFraction", "share of successful operations", MetricUnit.SHARE);
  private static final Metric MALFORMED =
      new Metric("malformedReplies", "malformed replies", MetricUnit.COUNT);
  private static final Metric SENT = new Metric("sendCount", "messages sent", MetricUnit.COUNT);
  private static final Metric RECEIVED =
      new Metric("recvCount", "messages received", MetricUnit.COUNT);
  private static final Metric PER_OPERATION =
      new Metric("msgsPerOp", "messages per operation", MetricUnit.RATIO);

  /** The messages of one subject. */
  private static final class Counts {
    final MetricSubject subject;
    long sent;
    long received;

    Counts(MetricSubject subject) {
      this.subject = subject;
    }
  }

  private final Counts all = new Counts(MetricSubject.SYSTEM);
  private final Counts clients = new Counts(MetricSubject.of("group", "clients"));
  private final Counts servers = new Counts(MetricSubject.of("group", "servers"));
  private long invoked;
  private long succeeded;
  private long malformed;
  private boolean hasExceededLimit;
  private @Nullable MalformedReply firstMalformed;

  @Override
  public List<Metric> metrics() {
    return values().stream().map(MetricValue::metric).toList();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        Sent.class,
        Received.class,
        Invoked.class,
        Succeeded.class,
        MalformedReply.class,
        LimitExceeded.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case Sent(boolean involvesClient) -> {
        all.sent++;
        (involvesClient ? clients : servers).sent++;
      }
      case Received(boolean involvesClient) -> {
        all.received++;
        (involvesClient ? clients : servers).received++;
      }
      case Invoked() -> invoked++;
      case Succeeded() -> succeeded++;
      case MalformedReply reply -> {
        malformed++;
        firstMalformed = Objects.requireNonNullElse(firstMalformed, reply);
      }
      case LimitExceeded exceeded -> hasExceededLimit = true;
      default -> {}
    }
  }

  private List<MetricValue> values() {
    List<MetricValue> values = new ArrayList<>();
    values.add(okFraction());
    values.add(MALFORMED.exactly(malformed));
    for (Counts counts : List.of(all, clients, servers)) {
      values.add(SENT.about(counts.subject).exactly(counts.sent));
      values.add(RECEIVED.about(counts.subject).exactly(counts.received));
      values.add(PER_OPERATION.about(counts.subject).ratio(counts.sent, invoked, NO_OPERATIONS));
    }
    return values;
  }

  private MetricValue okFraction() {
    if (hasExceededLimit) {
      return OK_FRACTION.unmeasured("the run exceeded a limit, which cut operations off");
    }
    // Not a ratio(), whose gate would need more operations than Maelstrom asks for.
    return invoked == 0
        ? OK_FRACTION.unmeasured(NO_OPERATIONS)
        : OK_FRACTION.exactly((double) succeeded / invoked);
  }

  @Override
  public Measurements measure(long end) {
    Measurements measured = new Measurements(values(), List.of());
    if (firstMalformed == null) {
      return measured.withInapplicable(List.of(MALFORMED));
    }
    return measured.withProblems(
        List.of(
            MALFORMED
                .problem(
                    malformed == 1
                        ? "1 reply was malformed"
                        : malformed + " replies were malformed")
                .withCause(
                    "the first was "
                        + firstMalformed.body()
                        + " from "
                        + firstMalformed.sender()
                        + ": "
                        + firstMalformed.problem())));
  }
}
