package dev.faultline.protocols.services.control;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Problem;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.callgraph.RoutineCommands;
import dev.faultline.protocols.services.control.CommandFact.CommandEnded;
import dev.faultline.protocols.services.control.CommandFact.CommandStarted;
import dev.faultline.protocols.services.control.CommandFact.Kind;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Times the rollouts and drains of the fault phase. */
public final class RolloutAndDrainMetricCollector implements MetricCollector {
  private static final Metric ROLLOUT_TIME =
      new Metric("rolloutTime", "longest rollout", MetricUnit.NANOSECONDS);
  private static final Metric DRAIN_TIME =
      new Metric("drainTime", "longest drain", MetricUnit.NANOSECONDS);

  /** A StatefulSet creates a replacement only just after the drain has completed. */
  private static final long REPLACEMENT_NANOS = Duration.ofSeconds(5).toNanos();

  private record Command(CommandStarted started, long from, long to, boolean completed) {
    long nanos(long end) {
      return Math.min(to, end) - from;
    }
  }

  private final long durationNanos;
  private final Map<Integer, Command> commands = new TreeMap<>();

  /** When a pod was found unschedulable. */
  private final NavigableSet<Long> unschedulable = new TreeSet<>();

  public RolloutAndDrainMetricCollector(long durationNanos) {
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Metric> metrics() {
    return List.of(ROLLOUT_TIME, DRAIN_TIME);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof CommandStarted started) {
      commands.put(started.command(), new Command(started, time, Long.MAX_VALUE, false));
    } else if (fact instanceof CommandEnded(int number, boolean completed)) {
      Command open = Objects.requireNonNull(commands.get(number));
      commands.put(number, new Command(open.started(), open.from(), time, completed));
    } else if (fact instanceof ServicesFact.PodUnschedulable) {
      unschedulable.add(time);
    }
  }

  @Override
  public Measurements measure(long endOfRun) {
    long end = Math.min(endOfRun, durationNanos);
    List<MetricValue> values = new ArrayList<>();
    List<Metric> unused = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      Metric figure = kind == Kind.ROLLOUT ? ROLLOUT_TIME : DRAIN_TIME;
      Optional<Command> longest = longest(ofKind(kind), end);
      Optional<Command> incomplete = longest(ofKind(kind).filter(each -> !each.completed()), end);
      if (longest.isEmpty()) {
        values.add(figure.unmeasured("there was no " + kind.name().toLowerCase(Locale.ROOT)));
        unused.add(figure);
      } else if (incomplete.isEmpty()) {
        values.add(figure.exactly(longest.get().nanos(end)));
      } else {
        String summary = incomplete.get().started().description() + " did not complete";
        values.add(figure.atLeast(longest.get().nanos(end), summary));
        long waited = incomplete.get().nanos(end);
        if (waited > ProblemThresholds.BRIEF_NANOS) {
          problems.add(
              withLimit(figure.problem(summary), waited, incomplete.get().started().pausesNanos()));
        }
      }
    }
    Measurements all =
        new Measurements(values, List.of()).withInapplicable(unused).withProblems(problems);
    List<Long> routine =
        commands.values().stream().filter(this::isRoutine).map(Command::from).toList();
    return routine.isEmpty()
        ? all
        : all.withSection(
            MetricReportSection.of(List.of()).withDetails(new RoutineCommands(routine)));
  }

  /** Suggests a limit that this run violates and, if there is one, that a healthy canary keeps. */
  private static Problem withLimit(Problem problem, long waited, long pauses) {
    if (pauses == 0) {
      return problem.withLimitBelow((double) waited);
    }
    Duration between = Duration.ofNanos((pauses + waited) / 2).truncatedTo(ChronoUnit.SECONDS);
    return between.toNanos() > pauses
        ? problem.withLimit("< " + Durations.format(between))
        : problem
            .withLimitBelow((double) waited)
            .withCause(
                "its pauses alone take "
                    + NumberFormats.duration(pauses)
                    + ", so a limit that it can keep needs a longer run");
  }

  /** A drain completes even if the pods that replace the evicted ones find no host. */
  private boolean isRoutine(Command command) {
    return command.started().isRoutine()
        && command.completed()
        && (command.started().kind() == Kind.ROLLOUT
            || unschedulable.subSet(command.from(), command.to() + REPLACEMENT_NANOS).isEmpty());
  }

  private Stream<Command> ofKind(Kind kind) {
    return commands.values().stream().filter(command -> command.started().kind() == kind);
  }

  private static Optional<Command> longest(Stream<Command> commands, long end) {
    return commands.max(Comparator.comparingLong(command -> command.nanos(end)));
  }
}
