package dev.faultline.debugger;

import dev.faultline.recording.Happening;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.LogLine;
import dev.faultline.trace.NodeLogListener;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A bounded log of the most recent steps of a run. */
final class RecentStepBuffer implements NodeLogListener {
  static final int MAX_STEPS = 5_000;

  /** A step keeps this many of its last log lines, cut to this length. */
  private static final int MAX_LOG_LINES = 20;

  private static final int MAX_LINE_LENGTH = 240;

  private final Deque<DebuggerStep> steps = new ArrayDeque<>();
  private final List<Happening> current = new ArrayList<>();
  private final List<Long> ended = new ArrayList<>();
  private final Deque<String> logLines = new ArrayDeque<>();
  private boolean stale;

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
    current.add(
        new Happening.Step(event, time, kind, node, peer, type.name(), content, cause, message));
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    current.add(new Happening.Told(fact));
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    current.add(new Happening.Sending(event, time, from, to, type, content, number));
  }

  @Override
  public void lost(TraceEntry.Lost message) {
    current.add(new Happening.Told(message));
  }

  @Override
  public void logged(long event, long time, NodeId node, Fact entry) {
    String text = entry instanceof LogLine(String line) ? "| " + line : "* " + entry.describe();
    logLines.add(
        node
            + " "
            + OutputSanitizer.of(
                text.length() <= MAX_LINE_LENGTH
                    ? text
                    : text.substring(0, MAX_LINE_LENGTH) + "…"));
    if (logLines.size() > MAX_LOG_LINES) {
      logLines.remove();
    }
  }

  @Override
  public void terminated(long event, long time, NodeId node, String how) {}

  @Override
  public void failed(long event, long time, NodeId node, String check) {}

  @Override
  public void ended(long event, long operation) {
    ended.add(operation);
  }

  /**
   * Ends the current step; called wherever the run can pause. If the step has no event yet, its
   * trace entries are carried over to the next step.
   */
  void endStep() {
    boolean hasEvent = current.stream().anyMatch(Happening.Step.class::isInstance);
    if (stale || !hasEvent) {
      steps.clear();
    }
    if (hasEvent) {
      steps.add(new DebuggerStep(current, ended, List.copyOf(logLines)));
      current.clear();
      logLines.clear();
      stale = false;
      if (steps.size() > MAX_STEPS) {
        steps.remove();
      }
    }
    ended.clear();
  }

  /** Marks the logged steps as stale; the next event discards them. */
  void beginMove() {
    stale = true;
  }

  /** Returns whether a step was logged since the run resumed. */
  boolean hasNewSteps() {
    return !stale && !steps.isEmpty();
  }

  /** Returns the steps logged since the run resumed, and the messages lost after its last event. */
  List<DebuggerStep> newSteps() {
    Stream<DebuggerStep> logged = stale ? Stream.empty() : steps.stream();
    return Stream.concat(logged, Stream.of(new DebuggerStep(current))).toList();
  }

  /** Returns the last steps before the current pause; empty if the last event was not traced. */
  List<DebuggerStep> steps() {
    return List.copyOf(steps);
  }
}
