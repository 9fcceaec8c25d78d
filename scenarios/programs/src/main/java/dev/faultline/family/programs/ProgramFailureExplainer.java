package dev.faultline.family.programs;

import dev.faultline.check.Violation;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.DiagramNodeOrder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.ExplanationSentenceSelector;
import dev.faultline.reports.story.NodeEventDescriber;
import dev.faultline.reports.story.RelevantFaultSelector;
import dev.faultline.reports.story.Story;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a program that exited, threw, hung or deadlocked, by its last inputs and the faults
 * since its previous incarnation. A causal chain would mislead: all threads of a process share one
 * timer, so the event that set it last need not concern the thread that wakes up.
 */
record ProgramFailureExplainer(ExplanationInput account, Violation violation) {
  private static final int MAX_INPUTS = 3;

  Story story() {
    Recording recording = account.recording();
    Step last = recording.step(violation.event()).orElseThrow();
    List<NodeId> who = List.of(last.node());
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    SortedSet<Long> events = new TreeSet<>();
    Step start = startBefore(last);
    for (Step step :
        Stream.concat(Stream.of(start, last), inputs(start, last)).distinct().toList()) {
      if (step.equals(last)) {
        builder.add(step.time(), step.event(), who, ending(step), Priority.CULPRIT);
      } else {
        builder.add(
            step.time(), step.event(), who, ProgramEventDescriber.of(step), Priority.CONTEXT);
      }
      events.add(step.event());
      if (step.kind() == EventKind.MESSAGE) {
        events.add(step.cause());
      }
    }
    events.removeIf(event -> recording.step(event).isEmpty());
    List<NodeId> nodes = new DiagramNodeOrder(account, events).nodes();
    RelevantFaultSelector relevant =
        new RelevantFaultSelector(account, nodes, previousStop(start), 0, last.time());
    relevant.describe(
        builder, fault -> fault.nodes().contains(last.node()) ? Priority.SUBJECT : Priority.FAULT);
    return new Story(
        Story.Opening.EXCEPTION,
        OutputSanitizer.of(violation.message().replace('\n', ' ')),
        "",
        violation
            .stack()
            .orElse("")
            .lines()
            .map(OutputSanitizer::of)
            .collect(Collectors.joining("\n")),
        builder.steps(),
        Story.Picture.of(account, events, relevant.faults()));
  }

  private Step startBefore(Step last) {
    return account.recording().starts().reversed().stream()
        .filter(step -> step.node().equals(last.node()) && step.event() <= last.event())
        .findFirst()
        .orElse(last);
  }

  private long previousStop(Step start) {
    return account.recording().stops().stream()
        .filter(stop -> stop.node().equals(start.node()) && stop.event() < start.event())
        .mapToLong(Recording.Stop::time)
        .max()
        .orElse(0);
  }

  private Stream<Step> inputs(Step start, Step last) {
    return account.recording().steps().reversed().stream()
        .takeWhile(step -> step.event() > start.event())
        .filter(
            step -> step.event() < last.event() && step.node().equals(last.node()) && isInput(step))
        .limit(MAX_INPUTS);
  }

  private static boolean isInput(Step step) {
    return step.kind() != EventKind.TIMER || NodeEventDescriber.signal(step).isPresent();
  }

  private String ending(Step last) {
    String input = isInput(last) ? ProgramEventDescriber.of(last) + ", and " : "";
    return switch (violation.check()) {
      // A deadlock is detected some time after the event in which it arose.
      case "program/deadlock" -> "is found to have threads that wait for each other";
      case "program/exit" -> input + "exits";
      case "program/exception" -> input + "throws";
      case "program/assertion" -> input + "fails an assertion";
      case "program/hang" -> input + "hangs";
      case "program/unsupported" -> input + "makes a call that is not simulated";
      default -> input + "fails";
    };
  }
}
