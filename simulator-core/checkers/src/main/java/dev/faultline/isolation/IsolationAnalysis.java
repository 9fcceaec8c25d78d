package dev.faultline.isolation;

import static dev.faultline.check.ConsistencyModel.SNAPSHOT_ISOLATION;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.isolation.VersionOrderSearch.Found;
import dev.faultline.isolation.VersionOrderSearch.Impossible;
import dev.faultline.isolation.VersionOrderSearch.LimitReached;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One check of a history against an isolation level. */
final class IsolationAnalysis {
  private static final String EMPTY_GRAPH = "empty-transaction-graph";

  private final IndexedHistory history;
  private final ConsistencyModel level;
  private final boolean exhaustive;
  private final long maxSteps;
  private final AnomalyCollector anomalies;
  private final List<String> warnings = new ArrayList<>();
  private @Nullable String undecided;
  private boolean emptyGraph;

  IsolationAnalysis(
      IndexedHistory history, ConsistencyModel level, boolean exhaustive, long maxSteps) {
    this.history = history;
    this.level = level;
    this.exhaustive = exhaustive;
    this.maxSteps = maxSteps;
    anomalies = new AnomalyCollector(history, exhaustive);
  }

  HistoryReport run(Set<VersionOrderAssumption> assumptions) {
    ReadAnomalyChecker readChecks = new ReadAnomalyChecker(history, anomalies, exhaustive);
    history.keys().forEach(readChecks::check);
    ListVersionOrder lists = new ListVersionOrder(history, anomalies, readChecks, exhaustive);
    switch (history.type()) {
      case LIST -> history.keys().forEach(lists::infer);
      case REGISTER -> orderRegisters(assumptions);
    }
    DependencyGraph graph =
        new DependencyGraph(history, TransactionOrderConstraint.of(level), exhaustive);
    findCycles(graph);
    if (exhaustive && !anomalies.violate(level)) {
      if (AnomalyType.G_NONADJACENT.isForbiddenBy(level)) {
        searchVersionOrders(level)
            .ifPresent(limit -> {
              undecided = limit;
              // A violation of a weaker level needs no search, and violates this level too.
              checkWeakLevel(graph, lists);
            });
      } else {
        checkWeakLevel(graph, lists);
      }
    }
    if (!anomalies.violate(level)) {
      warnOfUncheckedAnomalies();
    }
    if (!history.hasResults()) {
      undecided = "no transaction is known to have committed";
    }
    return report();
  }

  private void orderRegisters(Set<VersionOrderAssumption> assumptions) {
    RegisterVersionOrder order = new RegisterVersionOrder(history, anomalies, maxSteps);
    order.infer(assumptions, exhaustive);
    if (!order.isComplete()) {
      undecided =
          "the inference from linearizable-keys reached its limit of " + maxSteps + " steps";
    }
  }

  private void findCycles(DependencyGraph graph) {
    emptyGraph = graph.isEmpty() && !exhaustive;
    if (emptyGraph) {
      undecided = "no dependency between transactions could be inferred (" + EMPTY_GRAPH + ")";
    }
    CycleSearch search =
        new CycleSearch(history, graph.graph(), TransactionOrderConstraint.of(level), maxSteps);
    search.cycles().forEach(cycle -> anomalies.add(cycle.kind(), cycle));
    anomalies.addUnlessRedundant(search.ambiguous());
    if (!search.isComplete()) {
      String limit = "search for G-single-item reached its limit of " + maxSteps + " steps";
      if (level == ConsistencyModel.CONSISTENT_VIEW && !anomalies.violate(level)) {
        undecided = "the " + limit;
      } else {
        warnings.add("The " + limit + ", which does not affect the verdict.");
      }
    }
  }

  /** Checks what the levels below snapshot isolation forbid, without forbidding all its cycles. */
  private void checkWeakLevel(DependencyGraph graph, ListVersionOrder lists) {
    Stream.of(AnomalyType.FRACTURED_READ, AnomalyType.VANISHED)
        .filter(type -> type.isForbiddenBy(level))
        .findFirst()
        .ifPresent(
            type -> new AtomicVisibilityCheck(history, graph.graph(), anomalies, type).check());
    if (history.type() == KeyDataType.LIST && AnomalyType.LOST_UPDATE.isForbiddenBy(level)) {
      history.keys().forEach(lists::checkInterveningAppends);
    }
  }

  private void warnOfUncheckedAnomalies() {
    uncheckedAnomalies()
        .filter(
            unchecked -> !exhaustive || !(provesSnapshotIsolation() || anomalies.violate(level)))
        .map(unchecked ->
            (exhaustive ? "The" : "As in Elle, the")
                + " check of "
                + level.key()
                + " is incomplete: it misses "
                + unchecked
                + ".")
        .ifPresent(warnings::add);
  }

  private Optional<String> uncheckedAnomalies() {
    boolean orderIsKnown = exhaustive && history.type() == KeyDataType.LIST;
    return Optional.ofNullable(
        switch (level) {
          case MONOTONIC_ATOMIC_VIEW, READ_ATOMIC -> exhaustive ? null : "fractured reads";
          case UPDATE_ATOMIC ->
              exhaustive
                  ? "transactions that overwrite one write of another, and do not observe the rest"
                  : "fractured reads";
          case CURSOR_STABILITY ->
              orderIsKnown ? null : "lost updates unless two writers read the same version";
          case CONSISTENT_VIEW -> "cycles through writes whose order is not known";
          default -> null;
        });
  }

  /** It implies each level whose check is incomplete, and its refutation may violate that too. */
  private boolean provesSnapshotIsolation() {
    return !anomalies.violate(SNAPSHOT_ISOLATION)
        && searchVersionOrders(SNAPSHOT_ISOLATION).isEmpty()
        && !anomalies.violate(SNAPSHOT_ISOLATION);
  }

  /** Adds an anomaly if no version order fits a level; returns the limit, if it reached one. */
  private Optional<String> searchVersionOrders(ConsistencyModel goal) {
    boolean snapshots = !AnomalyType.G2_ITEM.isForbiddenBy(goal);
    // Any topological order serves for the appends that nobody read, unless they must not overlap.
    if (history.type() == KeyDataType.LIST && !snapshots) {
      return Optional.empty();
    }
    // Real time makes the search much easier, and most systems respect it without promising to.
    if (TransactionOrderConstraint.of(goal) != TransactionOrderConstraint.REALTIME
        && search(TransactionOrderConstraint.REALTIME, snapshots).orElse(null) instanceof Found) {
      return Optional.empty();
    }
    return switch (search(TransactionOrderConstraint.of(goal), snapshots).orElseThrow()) {
      case Found found -> Optional.empty();
      case LimitReached(String limit) ->
          Optional.of("the search for a version order reached its limit of " + limit);
      case Impossible(List<VersionOrderConstraint> orderings) -> {
        new VersionOrderCounterexample(history, goal, maxSteps).addTo(anomalies, orderings);
        yield Optional.empty();
      }
    };
  }

  private Optional<VersionOrderSearch.Result> search(
      TransactionOrderConstraint precedence, boolean snapshots) {
    return TransactionSchedule.of(
            history, new DependencyGraph(history, precedence, true).graph(), snapshots)
        .map(schedule -> new VersionOrderSearch(history, schedule).run(maxSteps));
  }

  /** Some anomalies are cycles with anti-dependencies too, which must not be shown as permitted. */
  private List<Finding> allowed(List<Finding> forbidden) {
    boolean isCycle =
        Stream.of(AnomalyType.LOST_UPDATE, AnomalyType.FRACTURED_READ, AnomalyType.VANISHED)
            .anyMatch(type -> forbidden.stream().anyMatch(each -> each.type().equals(type.key)));
    Set<AnomalyType> omitted =
        isCycle ? Set.of(AnomalyType.G_SINGLE, AnomalyType.G2_ITEM) : Set.of();
    return anomalies.findings(
        kind -> !anomalies.violates(kind, level) && !omitted.contains(kind.type()));
  }

  private HistoryReport report() {
    List<Finding> findings = anomalies.findings(kind -> anomalies.violates(kind, level));
    Optional<String> reason = Optional.ofNullable(findings.isEmpty() ? undecided : null);
    Verdict verdict =
        reason.isPresent()
            ? Verdict.UNDECIDED
            : findings.isEmpty() ? Verdict.PASS : Verdict.VIOLATION;
    Stream<String> types =
        Stream.concat(
            findings.stream().map(Finding::type),
            emptyGraph ? Stream.of(EMPTY_GRAPH) : Stream.empty());
    return new HistoryReport(
        level,
        verdict,
        history.effective(),
        reason,
        types.distinct().sorted().toList(),
        findings,
        allowed(findings),
        ConsistencyModel.weakest(
            Stream.of(ConsistencyModel.values()).filter(anomalies::violate).toList()),
        warnings);
  }
}
