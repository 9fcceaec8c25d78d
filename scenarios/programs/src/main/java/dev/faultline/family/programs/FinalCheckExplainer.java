package dev.faultline.family.programs;

import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.ExplanationSentenceSelector;
import dev.faultline.reports.story.RelevantFaultSelector;
import dev.faultline.reports.story.Story;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Explains a failed final check by the operations or else the keys that its message names, and the
 * faults since the first of them. The last events before the check's failure are only its own
 * queries.
 */
record FinalCheckExplainer(ExplanationInput account, Violation violation) {
  private static final int MAX_KEYS = 2;
  private static final int MAX_EXCHANGES = 10;

  /** Matches a key of the workload, such as {@code k1}. */
  private static final Pattern KEY = Pattern.compile("(?<![A-Za-z0-9])k\\d++(?![A-Za-z])");

  Story story() {
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    List<Operation> named = violation.operations();
    ProgramOperationDescriber sentences =
        new ProgramOperationDescriber(account, builder, violation.time(), named.size());
    named.forEach(operation -> sentences.describe(operation, Priority.SUBJECT));
    long from = named.isEmpty() ? 0 : named.getFirst().invoked();
    boolean hasSubject = !named.isEmpty() || describeKeys(sentences.exchanges());
    sentences.exchanges().describeProblems(from);
    if (!hasSubject) {
      sentences.exchanges().describeLastWrites();
      sentences.exchanges().describeFrequent(from);
    }
    builder.add(
        violation.time(),
        violation.event(),
        List.of(FinalChecker.NODE),
        "fails in its last attempt",
        Priority.CULPRIT);
    SortedSet<Long> events = new TreeSet<>(sentences.events());
    account.recording().step(violation.event()).ifPresent(last -> events.add(last.event()));
    SortedSet<NodeId> nodes = account.servers();
    named.forEach(operation -> nodes.add(operation.client()));
    RelevantFaultSelector relevant =
        new RelevantFaultSelector(account, nodes, from, 0, violation.time());
    relevant.describe(builder);
    return new Story(
        Story.Opening.EXCEPTION,
        OutputSanitizer.of(violation.message()),
        "",
        violation
            .stack()
            .orElse("")
            .lines()
            .map(OutputSanitizer::of)
            .collect(Collectors.joining("\n")),
        builder.steps(Story.MAX_DETAILED_STEPS),
        Picture.of(account, events, relevant.faults()));
  }

  /** Describes the traffic for the message's keys, and returns whether it has more than reads. */
  private boolean describeKeys(ExchangeDescriber exchanges) {
    List<String> keys = keysIn(violation.message());
    boolean hasWrites = false;
    for (String key : keys) {
      hasWrites |= exchanges.describeKey(key, MAX_EXCHANGES / keys.size());
    }
    return hasWrites;
  }

  static List<String> keysIn(String message) {
    return KEY.matcher(message)
        .results()
        .map(MatchResult::group)
        .distinct()
        .limit(MAX_KEYS)
        .toList();
  }
}
