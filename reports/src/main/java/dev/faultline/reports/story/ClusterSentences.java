package dev.faultline.reports.story;

import dev.faultline.callgraph.Alert;
import dev.faultline.callgraph.CallGraphFigures;
import dev.faultline.callgraph.ClusterEvent;
import dev.faultline.callgraph.ClusterLog;
import dev.faultline.reports.story.Sentence.Priority;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.stream.Stream;

/** Describes what the orchestrator and the monitor of a system of services did. */
record ClusterSentences(RunResult result) {
  private static final int MAX_EVENTS = 4;
  private static final int MAX_INCOMPLETE = 2;

  /** Adds the events before a virtual time; nothing for other systems. */
  void addTo(StoryBuilder builder, long until) {
    Stream.concat(
            log().incomplete().stream().limit(MAX_INCOMPLETE),
            log().keyEvents(MAX_EVENTS, until).stream())
        .forEach(event -> builder.add(event.first(), 0, text(event), Priority.CAUSE));
    result.readings().callGraph().flatMap(CallGraphFigures::alerts).orElse(List.of()).stream()
        .filter(Alert::pages)
        .findFirst()
        .ifPresent(page ->
            builder.add(page.from(), 0, "The alert " + page.name() + " pages", Priority.CAUSE));
  }

  /** Returns whether a container restarted in the second half of the recovery phase. */
  boolean restartedLate() {
    long late = (result.duration() + result.end()) / 2;
    return log().events().stream()
        .anyMatch(event -> event.kind() == ClusterEvent.Kind.RESTART && event.last() > late);
  }

  ClusterLog log() {
    return result.readings().callGraph().map(CallGraphFigures::cluster).orElse(ClusterLog.EMPTY);
  }

  private static String text(ClusterEvent event) {
    // The other kinds begin with a name, which keeps its case.
    boolean beginsWithWord =
        event.kind() == ClusterEvent.Kind.INCOMPLETE || event.kind() == ClusterEvent.Kind.RESTART;
    String text =
        beginsWithWord
            ? Character.toUpperCase(event.text().charAt(0)) + event.text().substring(1)
            : event.text();
    return event.count() == 1
        ? text
        : text
            + ", "
            + NumberFormats.count(event.count())
            + " times until "
            + NumberFormats.scaledDuration(event.last());
  }
}
