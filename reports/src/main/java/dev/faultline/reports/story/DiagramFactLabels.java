package dev.faultline.reports.story;

import dev.faultline.reports.story.Story.Mark;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The labels in a diagram for the facts about what was violated, such as one log entry. */
record DiagramFactLabels(List<Mark> all) {
  DiagramFactLabels {
    all = List.copyOf(all);
  }

  static DiagramFactLabels of(
      ViolationSubject subject, List<Reported> facts, Function<Reported, String> words) {
    return new DiagramFactLabels(
        facts.stream()
            .map(fact ->
                new Mark(
                    fact.event(),
                    fact.node(),
                    subject.value(fact).orElse(""),
                    words.apply(fact),
                    subject.isEvidence(fact)))
            .toList());
  }

  /** Returns the distinct values in the labels, such as terms, with the conflicting ones first. */
  List<String> values() {
    Set<String> values = new LinkedHashSet<>();
    all.stream().filter(Mark::culprit).map(Mark::value).forEach(values::add);
    all.stream().map(Mark::value).forEach(values::add);
    values.remove("");
    return List.copyOf(values);
  }

  /**
   * Describes the two values that conflict in a violation. If the violation cites only one fact,
   * that fact is compared with the latest earlier one that has another value.
   *
   * @return {@code "term 1 ≠ term 3"}, or an empty string if the values do not differ
   */
  String contradiction() {
    List<Mark> culprits = all.stream().filter(Mark::culprit).toList();
    if (culprits.isEmpty()) {
      return "";
    }
    Mark last = culprits.getLast();
    List<Mark> others = culprits.size() > 1 ? culprits : all.subList(0, all.indexOf(last));
    return others.reversed().stream()
        .map(Mark::value)
        .filter(value -> !value.isEmpty() && !value.equals(last.value()))
        .findFirst()
        .map(value -> value + " ≠ " + last.value())
        .orElse("");
  }
}
