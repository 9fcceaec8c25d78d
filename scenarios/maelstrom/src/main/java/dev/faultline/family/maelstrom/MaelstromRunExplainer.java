package dev.faultline.family.maelstrom;

import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.MalformedReply;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.HistoryAnomalyExplainer;
import dev.faultline.reports.story.NodeLogExcerpt;
import dev.faultline.reports.story.RunExplainerPlugin;
import dev.faultline.reports.story.Story;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Explains runs of Maelstrom's nodes by their messages. The general explanation follows handlers
 * and timers, which here are those of the proxy and say nothing about the program.
 */
public final class MaelstromRunExplainer implements RunExplainerPlugin {
  /** Only the last operations have their messages described; there is no room for more. */
  private static final int MAX_DETAILED_OPERATIONS = 8;

  private static final int MESSAGES_BEFORE_FAILURE = 6;

  @Override
  public Optional<Story> explain(ExplanationInput account) {
    return violation(account).flatMap(violation -> explain(account, violation));
  }

  @Override
  public Optional<List<NodeLogExcerpt>> logs(ExplanationInput account, Story story) {
    return violation(account)
        .filter(violation -> story.opening() == Story.Opening.OPERATIONS)
        .map(violation -> NodeLogExcerpt.aroundEvents(account, story));
  }

  private static Optional<Violation> violation(ExplanationInput account) {
    return account
        .service()
        .filter(MaelstromWorkload.class::isInstance)
        .flatMap(workload -> account.violation());
  }

  private static Optional<Story> explain(ExplanationInput account, Violation violation) {
    if (violation.isOfNodeFailure()) {
      return account
          .recording()
          .step(violation.event())
          .map(last -> explainFailure(account, violation, last.node(), last));
    }
    for (Sighting seen : violation.evidence()) {
      if (seen.fact() instanceof MalformedReply reply) {
        return account
            .recording()
            .step(seen.event())
            .map(last -> explainFailure(account, violation, NodeId.of(reply.sender()), last));
      }
    }
    return violation.stack().isEmpty() && !violation.operations().isEmpty()
        ? Optional.of(explainOperations(account, new HistoryAnomalyExplainer(account, violation)))
        : Optional.empty();
  }

  private static Story explainOperations(
      ExplanationInput account, HistoryAnomalyExplainer conflict) {
    MessageLog log = new MessageLog(account.recording());
    MessageSentences sentences = new MessageSentences(account, log);
    List<Operation> operations = conflict.included();
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      OperationMessages messages = new OperationMessages(log, operation, conflict.to());
      describe(account, conflict, operation, messages, sentences);
      if (operations.size() - i <= MAX_DETAILED_OPERATIONS) {
        sentences.describe(messages.withoutClient(), messages::sharesValue);
      }
    }
    MessageSentences.Selection selection = sentences.select(conflict.from(), conflict.to());
    return conflict.assemble(selection.steps(), selection.picture());
  }

  private static void describe(
      ExplanationInput account,
      HistoryAnomalyExplainer conflict,
      Operation operation,
      OperationMessages messages,
      MessageSentences sentences) {
    Recording recording = account.recording();
    Priority priority = conflict.isCulprit(operation) ? Priority.CULPRIT : Priority.CAUSE;
    List<Sending> drawn = messages.withClient().toList();
    long begins = recording.beginning(operation.id());
    String asks =
        operation.client()
            + " asks"
            + messages.requests().stream().findFirst().map(request -> " " + request.to()).orElse("")
            + ": "
            + account.request(operation);
    if (operation.outcome() instanceof Outcome.Unknown) {
      sentences.add(
          operation.invoked(), begins, asks + "; its outcome stays unknown", priority, drawn);
    } else if (operation.completed() > conflict.to()) {
      sentences.add(
          operation.invoked(), begins, asks + "; it is still open at the end", priority, drawn);
    } else {
      sentences.add(operation.invoked(), begins, asks, Priority.LEADER, drawn);
      String what =
          operation.succeeded()
              ? account.briefWords(operation)
              : "failed to " + account.request(operation);
      sentences.add(
          operation.completed(),
          recording.ending(operation.id()),
          operation.client() + " " + what,
          priority,
          drawn);
    }
  }

  /** Shows the last messages of the node that is at fault, up to the event in which that shows. */
  private static Story explainFailure(
      ExplanationInput account, Violation violation, NodeId node, Step last) {
    MessageLog log = new MessageLog(account.recording());
    List<Sending> before =
        log.between(0, last.time())
            .filter(each ->
                each.from().equals(node)
                    || (each.to().equals(node) && log.delivery(each).isPresent()))
            .toList();
    List<Sending> shown =
        before.subList(Math.max(0, before.size() - MESSAGES_BEFORE_FAILURE), before.size());
    MessageSentences sentences = new MessageSentences(account, log);
    sentences.describe(shown, each -> true);
    String headline = ViolationMessageTimeEditor.abbreviated(violation.message());
    sentences.add(last.time(), last.event(), headline, Priority.CULPRIT, List.of());
    MessageSentences.Selection selection =
        sentences.select(shown.isEmpty() ? 0 : shown.getFirst().time(), last.time());
    return new Story(
        Story.Opening.EXCEPTION,
        headline,
        "",
        violation.stack().orElse(""),
        selection.steps(),
        selection.picture());
  }
}
