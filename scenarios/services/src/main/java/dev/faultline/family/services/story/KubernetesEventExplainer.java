package dev.faultline.family.services.story;

import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.ClusterLog;
import dev.faultline.reports.story.RunExplainerPlugin;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes what the orchestrator and the monitor of a system of services did. */
public final class KubernetesEventExplainer implements RunExplainerPlugin {
  private static final int MAX_EVENTS = 4;
  private static final int MAX_INCOMPLETE = 2;
  private static final String RESTART_REASON =
      "A container that restarts serves nothing until its back-off and its startup are over, and its load moves to any other pods.";

  @Override
  public Optional<String> incomplete(RunResult result) {
    return ClusterLog.of(result.readings()).incomplete().stream()
        .findFirst()
        .map(ClusterEvent::text);
  }

  @Override
  public List<Cause> causes(RunResult result, long until) {
    ClusterLog log = ClusterLog.of(result.readings());
    Stream<Cause> events =
        Stream.concat(
            log.keyEvents(MAX_EVENTS, until).stream()
                .map(event -> new Cause(event.first(), text(event))),
            // The text describes the state at the end of the command.
            log.incomplete().stream()
                .limit(MAX_INCOMPLETE)
                .map(event ->
                    new Cause(
                        Math.max(event.first(), Math.min(event.last(), until)), text(event))));
    Stream<Cause> firstPage =
        CallGraphFigures.of(result.readings())
            .flatMap(CallGraphFigures::alerts)
            .orElse(List.of())
            .stream()
            .filter(Alert::pages)
            .limit(1)
            .map(page -> new Cause(page.from(), "The alert " + page.name() + " pages"));
    return Stream.concat(events, firstPage).toList();
  }

  /** Names restarts as the reason if one occurred in the second half of the recovery phase. */
  @Override
  public Optional<String> whyNotRecovered(RunResult result) {
    long late = (result.duration() + result.end()) / 2;
    boolean restartedLate =
        ClusterLog.of(result.readings()).events().stream()
            .anyMatch(event -> event.kind() == ClusterEvent.Kind.RESTART && event.last() > late);
    return restartedLate ? Optional.of(RESTART_REASON) : Optional.empty();
  }

  private static String text(ClusterEvent event) {
    // The other kinds begin with a name, which keeps its case.
    boolean beginsWithWord =
        event.kind() == ClusterEvent.Kind.INCOMPLETE || event.kind() == ClusterEvent.Kind.RESTART;
    String text =
        beginsWithWord
            ? Character.toUpperCase(event.text().charAt(0)) + event.text().substring(1)
            : event.text();
    return text + ClusterEventRepeats.describe(event);
  }
}
