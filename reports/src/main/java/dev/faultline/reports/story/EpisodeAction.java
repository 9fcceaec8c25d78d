package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one node did in an {@link Episode}: a handler and the syncs that follow it, with only the
 * facts and messages that belong to the story.
 */
final class EpisodeAction {
  /** A sentence has one time, so it has nothing that happened much later than this. */
  static final long SAME_STEP_NANOS = 50_000_000;

  final List<Step> steps = new ArrayList<>();
  final List<Reported> facts = new ArrayList<>();
  final List<Sending> sent = new ArrayList<>();

  /** Earlier messages of the same type that had no visible effect, such as a quorum's replies. */
  final List<Step> earlier = new ArrayList<>();

  EpisodeAction(Step first) {
    steps.add(first);
  }

  Step first() {
    return steps.getFirst();
  }

  NodeId node() {
    return first().node();
  }

  boolean hasEffect() {
    return !facts.isEmpty() || !sent.isEmpty();
  }

  Stream<Step> allSteps() {
    return Stream.concat(earlier.stream(), steps.stream());
  }

  /** Returns the sender of its message, and the receivers of those that it sent. */
  List<?> partners() {
    return List.of(
        Optional.ofNullable(first().peer()),
        NodeEventDescriber.signal(first()),
        sent.stream().map(Sending::to).collect(Collectors.toSet()));
  }

  /** Returns the subjects that its messages are about. */
  List<Object> subjectsAmong(Collection<Object> subjects) {
    return subjects.stream()
        .filter(subject ->
            SubjectIndex.isAbout(first().content(), subject)
                || sent.stream().anyMatch(each -> SubjectIndex.isAbout(each.content(), subject)))
        .toList();
  }

  /** Returns a value that is equal for actions of the same kind, whatever their contents. */
  List<?> behaviour() {
    return List.of(
        first().kind(),
        first().type(),
        MessageLabeler.flags(first().content()),
        facts.stream().map(fact -> fact.fact().getClass()).distinct().toList(),
        sent.stream()
            .map(each -> List.of(each.type(), MessageLabeler.flags(each.content())))
            .distinct()
            .toList());
  }
}
