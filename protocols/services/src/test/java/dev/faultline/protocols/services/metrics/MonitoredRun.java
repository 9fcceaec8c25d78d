package dev.faultline.protocols.services.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricCollectorGroup;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.LedgerContext;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.history.RunMeasurements;
import dev.faultline.history.TypeCounts;
import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.ClusterLog;
import dev.faultline.protocols.services.callgraph.RoutineCommands;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** Builds the ending of a 100 s run with ten operations a second; times in seconds. */
final class MonitoredRun {
  private static final int DURATION = 100;

  private record Request() {}

  /** Presents given figures as {@link CallGraphCollector} presents those that it has measured. */
  private record Given(CallGraphFigures figures, RoutineCommands routine)
      implements MetricCollector {
    @Override
    public List<Metric> metrics() {
      return List.of();
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {}

    @Override
    public Measurements measure(long end) {
      return Measurements.NONE
          .withSection(
              MetricReportSection.of(CallGraphMetrics.values(figures)).withDetails(figures))
          .withSection(MetricReportSection.of(List.of()).withDetails(routine));
    }
  }

  private final List<FaultSpan> faults = new ArrayList<>();
  private final List<Alert> alerts = new ArrayList<>();
  private LongPredicate isDown = second -> false;
  private final List<Long> routineCommands = new ArrayList<>();
  private long warmUp;
  private long end = DURATION;

  static long millis(long count) {
    return count * 1_000_000;
  }

  static long seconds(long count) {
    return millis(1000 * count);
  }

  /** Adds a fault during which every operation fails. */
  MonitoredRun outage(String id, long from, long to) {
    return failing(from, to).harmlessFault(id, from, to);
  }

  MonitoredRun failing(long from, long to) {
    isDown = isDown.or(second -> from <= second && second < to);
    return this;
  }

  MonitoredRun harmlessFault(String id, long from, long to) {
    return fault(id, FaultKind.CRASH, from, to);
  }

  /** Makes the command that is given at this time a routine one. */
  MonitoredRun routineCommandAt(long time) {
    routineCommands.add(seconds(time));
    return this;
  }

  MonitoredRun stoppedAt(long time) {
    end = time;
    return this;
  }

  MonitoredRun fault(String id, FaultKind kind, long from, long to) {
    faults.add(
        new FaultSpan(
            id, kind, kind + " h1", List.of(NodeId.of("h1")), seconds(from), seconds(to), ""));
    return this;
  }

  MonitoredRun page(String name, long from, long to, long lag) {
    alerts.add(new Alert(name, true, seconds(from), seconds(to), seconds(lag)));
    return this;
  }

  MonitoredRun ticket(String name, long from, long to) {
    alerts.add(new Alert(name, false, seconds(from), seconds(to), 0));
    return this;
  }

  MonitoredRun warmUp(long length) {
    warmUp = length;
    return this;
  }

  Ending ending() {
    return ending(
        Optional.of(
            new CallGraphFigures(
                List.of(),
                List.of(),
                seconds(1),
                List.of(),
                Optional.of(alerts),
                ClusterLog.EMPTY)));
  }

  Ending withoutMonitoring() {
    return ending(List.of(), List.of());
  }

  Ending ending(
      List<CallGraphFigures.ServiceFigures> services, List<CallGraphFigures.EdgeFigures> edges) {
    return ending(
        Optional.of(
            new CallGraphFigures(
                services, edges, seconds(1), List.of(), Optional.empty(), ClusterLog.EMPTY)));
  }

  Ending ending(Optional<CallGraphFigures> figures) {
    List<Operation> history = new ArrayList<>();
    for (long time = 0; time < 1000 * end; time += 100) {
      Outcome<?> outcome =
          isDown.test(time / 1000) ? new Outcome.Failed<>("no") : new Outcome.Ok<>(new Request());
      history.add(
          new Operation(
              history.size(),
              NodeId.of("c1"),
              0,
              new Request(),
              outcome,
              millis(time),
              millis(time),
              millis(time + 1)));
    }

    RunMeasurements readings =
        new RunMeasurements(
            new Period(seconds(warmUp), seconds(DURATION), seconds(1)),
            Optional.empty(),
            List.of(),
            List.of(),
            false,
            FaultObservations.NONE,
            new TreeMap<>(),
            false,
            LedgerContext.none(),
            true,
            TypeCounts.NONE,
            figures.map(given ->
                new MetricCollectorGroup(
                        List.of(new Given(given, new RoutineCommands(routineCommands))))
                    .measure(seconds(end))));
    return new Ending(history, seconds(end), seconds(end), 0, 0, List.of(), readings, faults);
  }
}
