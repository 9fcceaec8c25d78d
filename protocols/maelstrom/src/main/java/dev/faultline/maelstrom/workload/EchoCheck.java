package dev.faultline.maelstrom.workload;

import dev.faultline.check.Ending;
import dev.faultline.check.FactObserver;
import dev.faultline.check.Validation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Requires each text to come back, unless a fault of the client, its node or their link explains
 * it.
 */
final class EchoCheck implements Validation, FactObserver {
  private final List<NodeId> nodes;
  private boolean endedEarly;

  EchoCheck(List<NodeId> nodes) {
    this.nodes = nodes;
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    endedEarly |= fact instanceof NodeFailed || fact instanceof LimitExceeded;
  }

  @Override
  public String name() {
    return "echo/same-text";
  }

  @Override
  public Judgement judge(Ending ending) {
    List<Operation> invoked =
        ending.history().stream().filter(MaelstromWorkload::wasInvoked).toList();
    return invoked.stream()
        .flatMap(operation ->
            problem(operation, ending)
                .map(message ->
                    Judgements.violation(
                        name(), invoked.size(), message, List.of(operation), ending))
                .stream())
        .findFirst()
        .orElseGet(() -> Judgements.pass(invoked.size()));
  }

  private Optional<ViolationMessage> problem(Operation operation, Ending ending) {
    JsonNode sent =
        JsonNodeFactory.instance.stringNode(((EchoWorkload.Echo) operation.operation()).text());
    String details = " to " + Json.excerpt(sent);
    if (operation.outcome() instanceof Outcome.Ok<?>(EchoWorkload.Echoed(String json))) {
      return Json.parse(json).equals(sent)
          ? Optional.empty()
          : Optional.of(
              ViolationMessage.of("%s received another text", operation.client())
                  .withDetails(", " + Json.excerpt(json) + ", in reply" + details));
    }
    // Without a recovery phase, the run does not wait for the last replies.
    boolean wasCutOff = operation.completed() == (endedEarly ? ending.end() : ending.duration());
    if (wasCutOff || ending.faults().stream().anyMatch(fault -> explains(fault, operation))) {
      return Optional.empty();
    }
    return Optional.of(
        ViolationMessage.of("%s received no valid echo_ok", operation.client())
            .withDetails(
                " in reply"
                    + details
                    + (operation.outcome() instanceof Outcome.Failed<?>(String why)
                        ? ", but the error " + why
                        : "")));
  }

  private boolean explains(FaultSpan fault, Operation operation) {
    // After a restart, requests wait until the node has answered init.
    long until =
        fault.to() + (fault.takesNodesDown() ? MaelstromWorkload.INIT_TIMEOUT.toNanos() : 0);
    if (!fault.skipped().isEmpty()
        || operation.completed() < fault.from()
        || until < operation.invoked()) {
      return false;
    }
    List<NodeId> affected = fault.affected().nodes();
    boolean hitsClient = affected.contains(operation.client());
    boolean hitsNode = affected.contains(MaelstromWorkload.nodeOf(operation.client(), nodes));
    return switch (fault.kind()) {
      case PARTITION -> hitsClient;
      case CLOG, NETWORK, DROP, DELAY, DUPLICATE, CORRUPT, RESET ->
          affected.isEmpty()
              || (fault.affected().isolated() ? hitsClient || hitsNode : hitsClient && hitsNode);
      default -> hitsClient || hitsNode;
    };
  }
}
