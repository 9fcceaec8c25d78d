package dev.faultline.campaign.tolerance;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.HangException;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.check.Violation;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tests a protocol's fault budget: runs it under conditions just inside and just beyond each limit,
 * in parallel, and shrinks the scenarios that fail.
 */
public final class ToleranceCampaign {
  private final ProgressMonitor monitor;
  private final int jobs;
  private final Duration hangTimeout;

  /**
   * A scenario that demonstrates a violation under one fault condition.
   *
   * @param title the condition in words
   * @param trial the scenario as it was run, before shrinking
   * @param broken the violation in that run
   * @param minimal the result of shrinking, if it was shrunk
   */
  public record Example(
      String title, Scenario trial, Violation broken, Optional<ShrinkResult> minimal) {
    public String fileName() {
      return title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("-$", "")
          + ".yaml";
    }

    /**
     * Returns the violation of the shrunk scenario, or of the original one if it was not shrunk.
     */
    public Violation violation() {
      return minimal.map(ShrinkResult::violation).orElse(broken);
    }

    /** Returns a copy without the shrunk scenario. */
    public Example unshrunk() {
      return new Example(title, trial, broken, Optional.empty());
    }
  }

  public ToleranceCampaign(ProgressMonitor monitor, int jobs, Duration hangTimeout) {
    this.monitor = monitor;
    this.jobs = jobs;
    this.hangTimeout = hangTimeout;
  }

  /**
   * Runs the protocol under the test conditions of every assumption in its fault budget.
   *
   * @return one row per assumption, omitting those whose runs were interrupted
   * @throws HangException when a run never ends
   */
  public List<Row> rows(FaultToleranceTester trials) {
    List<Assumption> assumptions = trials.assumptions();
    List<Function<SimulationStartListener, Cell>> work = new ArrayList<>();
    for (Assumption each : assumptions) {
      Stream.concat(each.inside().stream(), each.beyond().stream())
          .forEach(condition -> work.add(listener -> trials.run(condition, listener)));
    }
    Iterator<Optional<Cell>> cells = all("trying", work, CancellableTasks.SHORT_GRACE).iterator();
    List<Row> rows = new ArrayList<>();
    for (Assumption each : assumptions) {
      Optional<Cell> inside = each.inside().flatMap(condition -> cells.next());
      Optional<Cell> beyond = each.beyond().flatMap(condition -> cells.next());
      if (inside.isPresent() == each.inside().isPresent()
          && beyond.isPresent() == each.beyond().isPresent()) {
        rows.add(new Row(each, inside, beyond));
      }
    }
    return rows;
  }

  /**
   * Returns an example scenario for each condition under which a check was violated. Safety
   * violations are shrunk, unless shrinking is interrupted. Availability and liveness failures are
   * not: their scenario has only the faults of its condition, and shrinking would end at one early
   * operation that fails even without faults.
   */
  public List<Example> examples(
      List<Row> rows, Protocols protocols, String version, ShrinkLimits effort) {
    Shrinker shrinker = new Shrinker(protocols, version, effort).until(monitor::isCancelled);
    List<Example> examples = new ArrayList<>();
    List<Function<SimulationStartListener, Optional<ShrinkResult>>> work = new ArrayList<>();
    for (Row row : rows) {
      row.inside().ifPresent(cell -> add(row, "inside", cell, examples, work, shrinker));
      row.beyond().ifPresent(cell -> add(row, "beyond", cell, examples, work, shrinker));
    }
    Iterator<Optional<Optional<ShrinkResult>>> minimals =
        all("shrinking", work, CancellableTasks.LONG_GRACE).iterator();
    return examples.stream()
        .map(each ->
            new Example(
                each.title(),
                each.trial(),
                each.broken(),
                minimals.next().flatMap(minimal -> minimal)))
        .toList();
  }

  private static void add(
      Row row,
      String side,
      Cell cell,
      List<Example> examples,
      List<Function<SimulationStartListener, Optional<ShrinkResult>>> work,
      Shrinker shrinker) {
    if (cell.violation().isPresent()) {
      String title = row.assumption().name() + ", " + side + ", " + cell.condition().words();
      Scenario trial = cell.counterexample().orElseThrow().scenario();
      Scenario showing = cell.showing().orElseThrow();
      examples.add(new Example(title, trial, cell.violation().get(), Optional.empty()));
      work.add(
          cell.isOfService()
              ? listener -> Optional.empty()
              : listener -> shrinker.withListener(listener).shrink(showing));
    }
  }

  private <T> List<Optional<T>> all(
      String task, List<Function<SimulationStartListener, T>> work, Duration grace) {
    try (ProgressMonitor.Task bar = monitor.startTask(task)) {
      return new CancellableTasks(monitor::isCancelled, jobs, hangTimeout, grace).all(work, bar);
    }
  }
}
