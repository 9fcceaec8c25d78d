package dev.faultline.program.system;

import dev.faultline.node.Context;
import dev.faultline.node.RunDiagnostics;
import dev.faultline.node.RunScopedState;
import dev.faultline.program.wire.ThreadStack;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Explains why the programs of a run make no progress, by their logs and threads. */
final class ProgramDiagnostics implements RunDiagnostics {
  private static final int MAX_STACKS = 5;
  private static final int MAX_FRAMES = 8;

  /** A node that is up. */
  private record Subject(StartSequence sequence, Supplier<List<ThreadStack>> busyThreads) {}

  private record NodeThread(NodeId node, String name) {}

  private final Map<NodeId, Subject> nodes = new TreeMap<>();
  private final LoggedExceptions exceptions = new LoggedExceptions();
  private final StandInRefusals refusals;
  private String failedStart = "";

  private ProgramDiagnostics(StandInRefusals refusals) {
    this.refusals = refusals;
  }

  static ProgramDiagnostics of(Context<?> context) {
    StandInRefusals refusals = StandInRefusals.of(context);
    return (ProgramDiagnostics)
        RunScopedState.of(context, RunDiagnostics.class, () -> new ProgramDiagnostics(refusals));
  }

  void up(NodeId node, StartSequence sequence, Supplier<List<ThreadStack>> busyThreads) {
    nodes.put(node, new Subject(sequence, busyThreads));
  }

  void down(NodeId node) {
    nodes.remove(node);
  }

  void logged(Context<?> context, String line) {
    exceptions.add(context.self(), RunScopedState.virtualNanos(context), line);
  }

  /** Notes that a node has failed, with the last lines of the init step that it ran, if any. */
  void failed(NodeId node, List<String> stepOutput) {
    if (failedStart.isEmpty() && !stepOutput.isEmpty()) {
      failedStart =
          stepOutput.stream()
              .collect(
                  Collectors.joining(
                      "\n  ", "the last output of the step on " + node + "\n  ", "\n"));
    }
  }

  @Override
  public String failedStart() {
    return failedStart;
  }

  @Override
  public String refusals() {
    return refusals.describe();
  }

  @Override
  public List<String> neverStarted() {
    Map<String, List<NodeId>> byReason = new LinkedHashMap<>();
    nodes.forEach((node, subject) ->
        subject
            .sequence()
            .whyNeverStarted()
            .ifPresent(
                reason -> byReason.computeIfAbsent(reason, first -> new ArrayList<>()).add(node)));
    return byReason.entrySet().stream()
        .map(group ->
            names(group.getValue())
                + " never started: "
                + (group.getValue().size() == 1 ? "it" : group.getValue().getFirst())
                + " "
                + group.getKey())
        .toList();
  }

  @Override
  public String unusualExceptions(Optional<RunDiagnostics> healthy) {
    return exceptions.describe(
        healthy.map(run -> ((ProgramDiagnostics) run).exceptions.kinds()).orElse(Set.of()));
  }

  /** Long stacks come first, because a thread that waits for work is near its entry point. */
  @Override
  public String waitingThreads(Optional<RunDiagnostics> healthy) {
    Map<List<String>, List<NodeThread>> groups = threadsByStack();
    healthy.ifPresent(
        run -> groups.keySet().removeAll(((ProgramDiagnostics) run).threadsByStack().keySet()));
    String shown =
        groups.entrySet().stream()
            .sorted(Comparator.comparingInt(group -> -group.getKey().size()))
            .limit(MAX_STACKS)
            .map(group -> heading(group.getValue()) + "\n" + frames(group.getKey()))
            .collect(Collectors.joining());
    int omitted = groups.size() - MAX_STACKS;
    return omitted > 0
        ? shown + "and " + NumberFormats.count(omitted, "shorter stack") + "\n"
        : shown;
  }

  private Map<List<String>, List<NodeThread>> threadsByStack() {
    Map<List<String>, List<NodeThread>> groups = new LinkedHashMap<>();
    nodes.forEach((node, subject) -> {
      for (ThreadStack thread : subject.busyThreads().get()) {
        groups
            .computeIfAbsent(thread.frames(), first -> new ArrayList<>())
            .add(new NodeThread(node, thread.name()));
      }
    });
    return groups;
  }

  private static String heading(List<NodeThread> threads) {
    String name = '"' + threads.getFirst().name() + '"';
    String owners = names(threads.stream().map(NodeThread::node).toList());
    return threads.size() == 1
        ? "thread " + name + " of " + owners + " waits"
        : threads.size() + " threads of " + owners + " wait, such as " + name;
  }

  private static String frames(List<String> frames) {
    int omitted = frames.size() - MAX_FRAMES;
    return frames.stream()
            .limit(MAX_FRAMES)
            .map(frame -> "  at " + frame + "\n")
            .collect(Collectors.joining())
        + (omitted > 0 ? "  … " + NumberFormats.count(omitted, "more frame") + "\n" : "");
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream()
        .map(node -> node.machine().name())
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
