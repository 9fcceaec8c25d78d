package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Step;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Describes the outcomes of client operations, and the replies that led to them. */
final class OperationDescriber {
  private final ExplanationInput account;
  private final List<OperationTrace> traces;
  private final Set<String> values;

  /** Message types seen with one of the values; only these are described as "without" it. */
  private final Set<String> carriers = new HashSet<>();

  /** Creates the describer; {@code values} are those written or read by the traced operations. */
  OperationDescriber(ExplanationInput account, List<OperationTrace> traces, Set<String> values) {
    this.account = account;
    this.traces = traces;
    this.values = values;
    traces.stream()
        .flatMap(trace -> trace.steps().stream())
        .filter(step -> step.kind() == EventKind.MESSAGE && !carried(step).isEmpty())
        .forEach(step -> carriers.add(step.type()));
  }

  /** Adds the sentences, given the conflicting operations. */
  void describe(List<Operation> culprits, ExplanationSentenceSelector builder) {
    for (OperationTrace trace : traces) {
      describe(
          trace,
          culprits.contains(trace.operation()) ? Priority.CULPRIT : Priority.SUBJECT,
          builder);
    }
  }

  private void describe(
      OperationTrace trace, Priority priority, ExplanationSentenceSelector builder) {
    Operation operation = trace.operation();
    boolean known = !(operation.outcome() instanceof Outcome.Unknown);
    // A conflicting operation has completed by now, though perhaps before the recording began.
    boolean ended = known && (trace.ending() > 0 || priority == Priority.CULPRIT);
    if (!ended) {
      builder.add(
          operation.invoked(),
          account.recording().beginning(operation.id()),
          operation.client()
              + " asks: "
              + account.request(operation)
              + (known ? "; it is still open at the end" : "; its outcome stays unknown"),
          priority);
    } else {
      String what =
          operation.outcome() instanceof Outcome.Ok
              ? account.briefWords(operation)
              : "failed to " + account.request(operation);
      List<Step> replies = trace.lastReplies();
      String after = replies.isEmpty() ? "" : ", after " + replies(replies);
      builder.add(
          operation.completed(), trace.ending(), operation.client() + " " + what + after, priority);
    }
  }

  /** Describes replies: {@code "Have from n3 with v5, and from n1 without v5"}. */
  private String replies(List<Step> replies) {
    Map<List<String>, List<NodeId>> alike = new LinkedHashMap<>();
    for (Step reply : replies) {
      alike
          .computeIfAbsent(List.of(reply.type(), payload(reply)), key -> new ArrayList<>())
          .add(sender(reply));
    }
    return alike.entrySet().stream()
        .map(each ->
            each.getKey().getFirst()
                + " from "
                + NodeListFormatter.joined(each.getValue())
                + each.getKey().getLast())
        .collect(Collectors.joining(", and "));
  }

  /** Says whether a message carried a value: {@code " with v5"}, {@code " without v5"} or "". */
  private String payload(Step message) {
    SortedSet<String> carried = carried(message);
    if (!carried.isEmpty()) {
      return " with " + String.join(" and ", carried);
    }
    boolean ofServer = account.system().contains(sender(message));
    return ofServer && carriers.contains(message.type()) && values.size() == 1
        ? " without " + String.join("", values)
        : "";
  }

  private SortedSet<String> carried(Step message) {
    SortedSet<String> carried = ClientValueFinder.in(message.content());
    carried.retainAll(values);
    return carried;
  }

  private static NodeId sender(Step message) {
    return Objects.requireNonNull(message.peer(), "a message step must have a sender");
  }
}
