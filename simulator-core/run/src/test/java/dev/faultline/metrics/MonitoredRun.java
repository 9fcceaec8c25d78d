package dev.faultline.metrics;

import static dev.faultline.metrics.Histories.millis;

import dev.faultline.callgraph.Alert;
import dev.faultline.callgraph.CallGraphFigures;
import dev.faultline.callgraph.ClusterLog;
import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.LedgerContext;
import dev.faultline.history.Readings;
import dev.faultline.history.Symptoms;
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

  private final List<FaultSpan> faults = new ArrayList<>();
  private final List<Alert> alerts = new ArrayList<>();
  private LongPredicate isDown = second -> false;
  private long warmUp;

  static long seconds(long count) {
    return millis(1000 * count);
  }

  /** Adds a fault during which every operation fails. */
  MonitoredRun outage(String id, long from, long to) {
    isDown = isDown.or(second -> from <= second && second < to);
    return harmlessFault(id, from, to);
  }

  MonitoredRun harmlessFault(String id, long from, long to) {
    faults.add(
        new FaultSpan(
            id, "crash", "crash h1", List.of(NodeId.of("h1")), seconds(from), seconds(to), ""));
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
    Histories history = new Histories();
    for (long time = 0; time < 1000L * DURATION; time += 100) {
      if (isDown.test(time / 1000)) {
        history.failed(time, time + 1);
      } else {
        history.ok(time, time + 1);
      }
    }
    long end = seconds(DURATION);
    Readings readings =
        new Readings(
            new Period(seconds(warmUp), end, seconds(1)),
            Optional.empty(),
            List.of(),
            List.of(),
            false,
            Symptoms.NONE,
            new TreeMap<>(),
            false,
            LedgerContext.none(),
            figures);
    return new Ending(history.list(), end, end, 0, 0, List.of(), readings, faults);
  }
}
