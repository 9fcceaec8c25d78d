package dev.faultline.maelstrom.workload;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Requires each text to come back. In a run with faults, a request may also fail or time out. */
final class EchoCheck implements Validation {
  @Override
  public String name() {
    return "echo/same-text";
  }

  @Override
  public Judgement judge(Ending ending) {
    List<Operation> invoked =
        ending.history().stream().filter(MaelstromWorkload::wasInvoked).toList();
    Optional<Violation> violation =
        invoked.stream()
            .flatMap(operation ->
                problem(operation, ending)
                    .map(message -> violation(message, operation, ending))
                    .stream())
            .findFirst();
    return new Judgement(
        violation.isPresent() ? Verdict.VIOLATION : Verdict.PASS,
        invoked.size(),
        violation.map(Violation::message),
        violation);
  }

  private static Optional<ViolationMessage> problem(Operation operation, Ending ending) {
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
    boolean wasCutOff = operation.completed() == ending.duration();
    if (wasCutOff || !ending.faults().isEmpty()) {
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

  private Violation violation(ViolationMessage message, Operation operation, Ending ending) {
    return new Violation(
            name(),
            message.text(),
            ending.end(),
            Violation.AT_THE_END,
            List.of(),
            Optional.empty(),
            false,
            List.of(operation))
        .withMessage(message);
  }
}
