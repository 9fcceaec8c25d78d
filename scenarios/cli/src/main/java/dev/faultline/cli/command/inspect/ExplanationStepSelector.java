package dev.faultline.cli.command.inspect;

import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRecording;
import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.FaultStartEventFinder;
import dev.faultline.reports.story.Story;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Selects the trace entries that belong to the explanation of a violation. */
final class ExplanationStepSelector {
  private ExplanationStepSelector() {}

  /** Runs the scenario and returns the trace entries that explain its violation. */
  static List<TraceEntry> of(Execution execution, Progress progress) {
    RunRecording recorded = execution.record(progress);
    Recording recording = recorded.recording();
    Story.Picture picture = ExplanationBuilder.of(recorded.account()).picture();
    Set<Long> events = new HashSet<>(picture.events());
    picture.faults().forEach(fault -> events.add(FaultStartEventFinder.of(recording, fault)));
    Set<Long> messages = new HashSet<>();
    for (long event : events) {
      recording.step(event).map(Step::message).ifPresent(messages::add);
    }
    Set<Long> lost = lostMessages(recording, events, picture.nodes());
    messages.addAll(lost);
    return recording.happenings().stream()
        .filter(happening -> belongs(happening, events, messages, lost))
        .map(Happening::entry)
        .toList();
  }

  /** Returns the ids of the lost messages that belong to the explanation. */
  private static Set<Long> lostMessages(
      Recording recording, Set<Long> events, Collection<NodeId> nodes) {
    Set<Long> lost = new HashSet<>();
    recording.lost().forEach(message -> lost.add(message.message()));
    Set<Long> relevant = new HashSet<>();
    for (Happening happening : recording.happenings()) {
      if (happening instanceof Sending sending
          && events.contains(sending.event())
          && nodes.contains(sending.to())
          && lost.contains(sending.message())) {
        relevant.add(sending.message());
      }
    }
    return relevant;
  }

  private static boolean belongs(
      Happening happening, Set<Long> events, Set<Long> messages, Set<Long> lost) {
    return switch (happening) {
      case Step step -> events.contains(step.event());
      case Sending sending -> messages.contains(sending.message());
      case Happening.Told(TraceEntry.Reported fact) -> events.contains(fact.event());
      case Happening.Told(TraceEntry.Lost message) -> lost.contains(message.message());
      case Happening.Told other -> false;
    };
  }
}
