package dev.faultline.cli.debug;

import dev.faultline.recording.Happening;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Tape;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest steps of a run. */
final class StepLog implements Tape {
  /** So many at most. */
  static final int KEPT = 5_000;

  private final Deque<Step> steps = new ArrayDeque<>();
  private final List<Happening> present = new ArrayList<>();
  private final List<Long> ended = new ArrayList<>();
  private boolean isOld;

  @Override
  public void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    present.add(
        new Happening.Step(event, time, kind, node, peer, type.name(), content, cause, message));
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    present.add(new Happening.Told(fact));
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    present.add(new Happening.Sending(event, time, from, to, type, content, number));
  }

  @Override
  public void lost(TraceEntry.Lost message) {
    present.add(new Happening.Told(message));
  }

  @Override
  public void ended(long event, long operation) {
    ended.add(operation);
  }

  /**
   * Another event is over, and the run could stand here. Entries of the queue that are no events
   * belong to the next one.
   */
  void endStep() {
    boolean told = present.stream().anyMatch(Happening.Step.class::isInstance);
    if (isOld || !told) {
      steps.clear();
    }
    if (told) {
      steps.add(new Step(present, ended));
      present.clear();
      isOld = false;
      if (steps.size() > KEPT) {
        steps.remove();
      }
    }
    ended.clear();
  }

  /** The run goes on: what is known is forgotten with the next event. */
  void beginMove() {
    isOld = true;
  }

  /** Has something been told since the run went on? */
  boolean hasNews() {
    return !isOld && !steps.isEmpty();
  }

  /** What the last move brought: its latest steps, and what was lost after its last event. */
  List<Step> news() {
    Stream<Step> told = isOld ? Stream.empty() : steps.stream();
    return Stream.concat(told, Stream.of(new Step(present))).toList();
  }

  /** The latest steps of the last move; empty when the last event was not told. */
  List<Step> steps() {
    return List.copyOf(steps);
  }
}
