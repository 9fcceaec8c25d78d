package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.network.ResponseRules;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.recording.Recording.Wait;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Describes the messages that faults affected between some nodes in a time range. */
record MessageFaultDescriber(Recording recording, Set<NodeId> nodes, long from, long to) {

  /** A message that was lost, corrupted, duplicated or delayed. */
  record AffectedMessage(long time, long event, String text) {}

  /** Returns the messages that a fault of this kind affected, in time order. */
  List<AffectedMessage> of(FaultSpan fault) {
    return switch (fault.kind()) {
      case DROP -> orRetransmitted(lost("dropped", " is lost"), fault);
      case CORRUPT ->
          orRetransmitted(lost("corrupt", " arrives damaged and is thrown away"), fault);
      case DUPLICATE -> duplicateDeliveries();
      case DELAY -> late(wait -> wait.why().equals(TraceListener.DELAYED), " late, after ");
      case RESET -> resetResponse(fault);
      default -> List.of();
    };
  }

  /**
   * Returns the response with which a reset ended. It is not limited to the given nodes, because a
   * repeated request can show far from its connection.
   */
  private List<AffectedMessage> resetResponse(FaultSpan fault) {
    return BinarySearch.since(fault.to(), recording.lost(), Lost::time).stream()
        .takeWhile(message -> message.time() == fault.to() && message.time() <= to)
        .filter(message -> message.why().equals(ResponseRules.RESET))
        .map(message ->
            new AffectedMessage(
                message.time(),
                message.event(),
                message.from()
                    + " responds to a request of "
                    + message.to()
                    + ", but a fault resets their connection, and the response is lost"))
        .toList();
  }

  private List<AffectedMessage> lost(String why, String end) {
    List<AffectedMessage> affected = new ArrayList<>();
    for (Lost message : recording.lost()) {
      if (message.why().equals(why)
          && isWithin(message.time())
          && nodes.contains(message.from())
          && nodes.contains(message.to())) {
        String text = message.type() + " from " + message.from() + " to " + message.to() + end;
        affected.add(new AffectedMessage(message.time(), message.event(), text));
      }
    }
    return affected;
  }

  /** Returns the second and later deliveries of messages. */
  List<AffectedMessage> duplicateDeliveries() {
    List<Step> arrivals =
        recording.steps().stream().filter(step -> step.kind() == EventKind.MESSAGE).toList();
    Set<Long> numbers =
        arrivals.stream().filter(this::isInScope).map(Step::message).collect(Collectors.toSet());
    Set<Long> arrived = new HashSet<>();
    return arrivals.stream()
        .filter(step -> numbers.contains(step.message()) && !arrived.add(step.message()))
        .filter(this::isInScope)
        .map(step -> describe(step, " a second time"))
        .toList();
  }

  /** Returns the lost messages or else the retransmitted ones: over TCP, loss is a delay. */
  private List<AffectedMessage> orRetransmitted(List<AffectedMessage> lost, FaultSpan fault) {
    return lost.isEmpty()
        ? late(
            wait ->
                wait.why().equals(TraceListener.RETRANSMITTED)
                    && wait.from() >= fault.from()
                    && wait.from() <= fault.to(),
            " only after a retransmission, late by ")
        : lost;
  }

  private List<AffectedMessage> late(Predicate<Wait> wanted, String how) {
    List<AffectedMessage> affected = new ArrayList<>();
    for (Wait wait : recording.waits()) {
      recording
          .step(wait.event())
          .filter(step -> wanted.test(wait) && isInScope(step))
          .ifPresent(step ->
              affected.add(describe(step, how + Durations.format(wait.to() - wait.from()))));
    }
    return affected;
  }

  private static AffectedMessage describe(Step step, String how) {
    String text = step.type() + " from " + step.peer() + " reaches " + step.node() + how;
    return new AffectedMessage(step.time(), step.event(), text);
  }

  private boolean isInScope(Step step) {
    return isWithin(step.time())
        && nodes.contains(step.node())
        && step.peer() != null
        && nodes.contains(step.peer());
  }

  private boolean isWithin(long time) {
    return time >= from && time <= to;
  }
}
