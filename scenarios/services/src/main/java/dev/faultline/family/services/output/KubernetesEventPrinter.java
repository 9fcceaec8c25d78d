package dev.faultline.family.services.output;

import dev.faultline.family.services.story.ClusterEventRepeats;
import dev.faultline.fault.FaultSpan;
import dev.faultline.output.terminal.Rows;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.ClusterLog;
import dev.faultline.protocols.services.callgraph.ClusterLog.Binding;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints what the orchestrator of a system of services did, and the pods that faults hit. */
record KubernetesEventPrinter(Rows rows, ClusterLog log) {
  private static final int SHOWN_EVENTS = 8;
  private static final int SHOWN_FAULTS = 4;
  private static final int SHOWN_PODS = 12;

  private record Line(String time, String text) {}

  /** Adds the rollouts and drains that did not complete. */
  void incomplete() {
    List<ClusterEvent> all = log.incomplete();
    write(
        "incomplete",
        all.stream()
            .limit(SHOWN_FAULTS)
            .map(event ->
                new Line(NumberFormats.stretch(event.first(), event.last()), event.text())),
        all.size());
  }

  /** Adds the pods that were on the hosts of each fault when it began. */
  void pods(RunResult result) {
    List<Line> all =
        result.faults().stream()
            .flatMap(fault -> pods(fault, log.podsHitBy(fault)).stream())
            .toList();
    write("pods hit", all.stream().limit(SHOWN_FAULTS), all.size());
  }

  private static Optional<Line> pods(FaultSpan fault, List<Binding> pods) {
    if (pods.isEmpty()) {
      return Optional.empty();
    }
    String names = AbbreviatedLists.inLine(pods, SHOWN_PODS, Binding::label);
    return Optional.of(new Line(NumberFormats.since(fault.from()), fault.title() + ": " + names));
  }

  void events() {
    write(
        "cluster",
        log.keyEvents(SHOWN_EVENTS, Long.MAX_VALUE).stream().map(KubernetesEventPrinter::line),
        log.events().size() - log.incomplete().size());
  }

  private static Line line(ClusterEvent event) {
    return new Line(
        NumberFormats.since(event.first()), event.text() + ClusterEventRepeats.describe(event));
  }

  private void write(String name, Stream<Line> selected, int total) {
    List<Line> shown = selected.toList();
    int width = shown.stream().mapToInt(line -> line.time().length()).max().orElse(0) + 2;
    List<String> lines = new ArrayList<>();
    for (Line line : shown) {
      String prefix = line.time();
      for (String part : Rows.wrap(line.text(), Rows.VALUE_WIDTH - width)) {
        lines.add(Rows.pad(prefix, width) + part);
        prefix = "";
      }
    }
    if (total > shown.size()) {
      lines.add("--json has more");
    }
    rows.row(name, lines);
  }
}
