package dev.faultline.reports.anomaly;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Dependency;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.reports.anomaly.AnomalyView.Edge;
import dev.faultline.reports.anomaly.AnomalyView.Vertex;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the {@link AnomalyView} of a finding. */
final class AnomalyPresenter {
  private static final int MAX_SENTENCE_LENGTH = 500;
  private static final int MAX_KEY_LENGTH = 16;

  private final Finding finding;
  private final OperationLocator locator;

  /** The indexes of the witnesses that are shown. */
  private final List<Integer> shown;

  /** The distinct times at which they began and ended, ascending. */
  private final List<Long> times;

  AnomalyPresenter(Finding finding, OperationLocator locator) {
    this.finding = finding;
    this.locator = locator;
    this.shown = AnomalyExcerptSelector.witnesses(finding);
    this.times =
        shown.stream()
            .map(witness -> finding.witnesses().get(witness).operation())
            .flatMap(operation -> Stream.of(operation.invoked(), end(operation)))
            .distinct()
            .sorted()
            .toList();
  }

  AnomalyView view() {
    boolean cycle = isCycle();
    List<Edge> edges = cycle ? cycleEdges() : shownEdges();
    return new AnomalyView(
        finding.title(),
        finding.count() > 1 ? "one of at least " + NumberFormats.count(finding.count()) : "",
        cycle && summaryRepeatsEdges() ? "" : summary(),
        shown.stream().map(this::vertex).toList(),
        edges,
        conclusion(edges),
        omission());
  }

  private boolean summaryRepeatsEdges() {
    return finding.dependencies().stream()
        .map(Dependency::explanation)
        .allMatch(finding.summary()::contains);
  }

  private String summary() {
    String text = AnomalyExcerptSelector.text(finding.summary(), MAX_SENTENCE_LENGTH);
    return text.endsWith(".") ? text : text + ".";
  }

  private String conclusion(List<Edge> edges) {
    return edges.stream()
        .map(Edge::from)
        .filter(vertex -> isOnCycle(vertex, edges))
        .findFirst()
        .map(vertex -> "So " + label(shown.get(vertex)) + " would have to precede itself.")
        .orElse("");
  }

  private boolean isOnCycle(int vertex, List<Edge> edges) {
    boolean[] reached = new boolean[shown.size()];
    for (int length = 0; length < reached.length; length++) {
      for (Edge edge : edges) {
        reached[edge.to()] |= edge.from() == vertex || reached[edge.from()];
      }
    }
    return reached[vertex];
  }

  private String omission() {
    int all = finding.witnesses().size();
    return all == shown.size()
        ? ""
        : shown.size()
            + " of "
            + NumberFormats.count(all)
            + " operations are shown; the JSON result has all.";
  }

  private Vertex vertex(int witness) {
    Operation operation = finding.witnesses().get(witness).operation();
    return new Vertex(
        label(witness),
        locator.process().apply(operation),
        locator.place().apply(operation),
        HistoryReportView.outcome(operation),
        AnomalyExcerptSelector.steps(finding, witness),
        times.indexOf(operation.invoked()),
        times.indexOf(end(operation)));
  }

  private static long end(Operation operation) {
    return operation.outcome() instanceof Outcome.Unknown ? Long.MAX_VALUE : operation.completed();
  }

  private boolean isCycle() {
    List<Dependency> all = finding.dependencies();
    return !all.isEmpty()
        && IntStream.range(0, all.size())
            .allMatch(i -> all.get(i).to() == all.get((i + 1) % all.size()).from());
  }

  private List<Edge> shownEdges() {
    return finding.dependencies().stream()
        .filter(each -> shown.contains(each.from()) && shown.contains(each.to()))
        .map(this::edge)
        .toList();
  }

  /** Keeps the cycle closed: each path through operations that are not shown becomes one edge. */
  private List<Edge> cycleEdges() {
    List<Dependency> cycle = new ArrayList<>(finding.dependencies());
    long hidden = cycle.stream().takeWhile(each -> !shown.contains(each.from())).count();
    Collections.rotate(cycle, (int) -hidden);
    List<Edge> edges = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < cycle.size(); i++) {
      if (shown.contains(cycle.get(i).to())) {
        edges.add(i == start ? edge(cycle.get(i)) : path(cycle.subList(start, i + 1)));
        start = i + 1;
      }
    }
    return edges;
  }

  private Edge edge(Dependency dependency) {
    return edge(
        dependency.from(),
        dependency.to(),
        dependency.relation().key(),
        AnomalyExcerptSelector.text(dependency.key().orElse(""), MAX_KEY_LENGTH),
        "because " + AnomalyExcerptSelector.text(dependency.explanation(), MAX_SENTENCE_LENGTH));
  }

  private Edge edge(int from, int to, String relation, String detail, String reason) {
    String sentence = label(from) + " precedes " + label(to) + ", " + reason + ".";
    return new Edge(shown.indexOf(from), shown.indexOf(to), relation, detail, sentence);
  }

  private Edge path(List<Dependency> path) {
    String length = NumberFormats.count(path.size(), "edge");
    String relations =
        path.stream()
            .map(each -> each.relation().key())
            .distinct()
            .collect(Collectors.joining(", "));
    String reason = "through a path of " + length + " (" + relations + ")";
    return edge(path.getFirst().from(), path.getLast().to(), "path", length, reason);
  }

  private String label(int witness) {
    return finding.witnesses().get(witness).label();
  }
}
