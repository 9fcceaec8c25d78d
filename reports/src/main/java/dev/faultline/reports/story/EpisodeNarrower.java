package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reduces an episode in which many nodes compete, such as the proposers of Paxos, to the attempt
 * that led to its outcome. Of each rival it keeps only the first step.
 */
record EpisodeNarrower(Recording recording, Set<NodeId> allClients, Episode episode) {
  void narrow() {
    Set<Long> kept = new HashSet<>();
    Set<Long> roots = new HashSet<>();
    episode.operations.forEach(operation -> roots.add(recording.beginning(operation.id())));
    Stream.concat(
            episode.keyFacts.stream().map(Reported::event),
            episode.operations.stream().map(operation -> recording.ending(operation.id())))
        .forEach(outcome -> roots.addAll(causes(outcome)));
    Set<NodeId> clients = new HashSet<>(allClients);
    steps()
        .filter(step -> roots.contains(step.event()))
        .forEach(step -> clients.remove(step.node()));
    Set<NodeId> begun = new HashSet<>();
    for (Step step : steps().toList()) {
      if (roots.contains(step.event())
          || step.kind() == EventKind.START
          || (kept.contains(step.cause()) && !clients.contains(step.node()))) {
        kept.add(step.event());
      } else if (clients.contains(step.peer()) && begun.add(step.node())) {
        episode.context.add(step.event());
      }
      if (kept.contains(step.event())
          && step.peer() != null
          && recording
              .step(step.cause())
              .filter(cause -> cause.kind() == EventKind.OPERATION)
              .isPresent()) {
        begun.add(step.node());
      }
    }
    episode.events.removeIf(event -> !kept.contains(event) && !episode.context.contains(event));
  }

  private List<Long> causes(long event) {
    return CausalChainWalker.of(recording, event).stream()
        .filter(episode.events::contains)
        .toList();
  }

  private Stream<Step> steps() {
    return episode.events.stream().flatMap(event -> recording.step(event).stream());
  }
}
