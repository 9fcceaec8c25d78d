package dev.faultline.maelstrom.workload;

import dev.faultline.check.Ending;
import dev.faultline.check.FactObserver;
import dev.faultline.check.Sighting;
import dev.faultline.check.Validation;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Outcome;
import dev.faultline.service.Service;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports a malformed reply if no operation of its kind succeeded. Maelstrom fails a test in just
 * that case: otherwise such a reply only leaves the outcome of its operation unknown.
 */
final class ReplyFormatCheck implements Validation, FactObserver {
  private static final String NAME = "maelstrom/reply-format";

  private final Service workload;
  private final Map<String, Sighting> firstByKind = new LinkedHashMap<>();

  ReplyFormatCheck(Service workload) {
    this.workload = workload;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    if (fact instanceof MalformedReply reply) {
      firstByKind.putIfAbsent(reply.kind(), new Sighting(fact, node, time, event));
    }
  }

  @Override
  public Judgement judge(Ending ending) {
    Map<String, Sighting> neverSucceeded = new LinkedHashMap<>(firstByKind);
    ending.history().stream()
        .filter(operation -> operation.outcome() instanceof Outcome.Ok)
        .forEach(operation -> neverSucceeded.remove(workload.kindOf(operation.operation())));
    int evaluations = ending.history().size();
    return neverSucceeded.values().stream()
        .findFirst()
        .map(first -> Judgements.violation(evaluations, violation(first, ending)))
        .orElseGet(() -> Judgements.pass(evaluations));
  }

  private static Violation violation(Sighting first, Ending ending) {
    MalformedReply reply = (MalformedReply) first.fact();
    ViolationMessage message =
        ViolationMessage.of(
                "%s sent a malformed reply to %s: %s",
                reply.sender(), reply.request(), reply.problem())
            .withDetails(", in " + reply.body());
    return new Violation(
            NAME,
            message.text(),
            ending.end(),
            Violation.AT_THE_END,
            List.of(first),
            Optional.empty())
        .withMessage(message);
  }
}
