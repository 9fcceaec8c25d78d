package dev.faultline.protocols.business;

import dev.faultline.values.UnknownWordException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The dependency graph of a workflow's steps. Steps before the pivot can be compensated; steps
 * after it are retried until they succeed (Richardson 2018, section 4.3.2).
 */
public final class Plan {
  static final int MOST_STEPS = 100;

  private final List<Step> steps;

  /** The steps by name; never iterated. */
  private final Map<String, Step> byName = new HashMap<>();

  /** The direct predecessors of each step; never iterated. */
  private final Map<String, List<String>> before = new HashMap<>();

  /** The transitive successors of each step; never iterated. */
  private final Map<String, Set<String>> after = new HashMap<>();

  private final Optional<Step> pivot;

  /** The names of the steps that take a resource. */
  private final List<String> taking;

  /**
   * @param services the available services
   * @throws IllegalArgumentException if the steps are inconsistent; the message begins with the
   *     path of the invalid step
   */
  public Plan(List<Step> steps, List<String> services) {
    requireSteps(steps);
    this.steps = List.copyOf(steps);
    for (int i = 0; i < steps.size(); i++) {
      add(steps, i, services);
    }
    computeSuccessors();
    this.pivot = pivotOf(steps);
    this.taking = steps.stream().filter(step -> step.take().isPresent()).map(Step::name).toList();
    for (int i = 0; i < steps.size(); i++) {
      validateStep(i, steps.get(i));
    }
  }

  /** Returns a plan in which all steps run in parallel and can be compensated. */
  public static Plan atOnce(List<Step> steps, List<String> services) {
    requireCancellable(
        steps, "try-confirm-cancel must be able to cancel a try that is in progress");
    return new Plan(steps.stream().map(Step::atOnce).toList(), services);
  }

  /** Returns a plan whose steps keep their order, and are committed or rolled back together. */
  public static Plan inTransaction(List<Step> steps, List<String> services) {
    requireCancellable(
        steps, "a participant of two-phase commit must be able to roll back until the decision");
    return new Plan(steps.stream().map(Step::inTransaction).toList(), services);
  }

  private static void requireCancellable(List<Step> steps, String reason) {
    for (int i = 0; i < steps.size(); i++) {
      if (!steps.get(i).isCancellable()) {
        throw invalid(
            i,
            "cancellable",
            "must be true, because "
                + reason
                + "; only saga and saga-by-events can run such a step");
      }
    }
  }

  // Validation, in this order.

  private static void requireSteps(List<Step> steps) {
    if (steps.isEmpty() || steps.size() > MOST_STEPS) {
      throw new IllegalArgumentException(
          "steps: expected 1 to " + MOST_STEPS + " steps, got " + steps.size());
    }
  }

  private void add(List<Step> all, int index, List<String> services) {
    Step step = all.get(index);
    if (byName.putIfAbsent(step.name(), step) != null) {
      throw invalid(index, "do", "the step name '" + step.name() + "' is already used");
    }
    if (!services.contains(step.at())) {
      throw new UnknownWordException(path(index) + ".at", step.at(), services);
    }
    List<String> names = all.stream().map(Step::name).toList();
    List<String> waitsFor =
        step.after().orElse(index == 0 ? List.of() : List.of(names.get(index - 1)));
    for (String other : waitsFor) {
      if (!names.contains(other)) {
        throw new UnknownWordException(path(index) + ".after", other, names);
      }
    }
    before.put(step.name(), waitsFor);
  }

  /** Sorts the steps topologically, rejects cycles, and computes the transitive successors. */
  private void computeSuccessors() {
    List<String> done = new ArrayList<>();
    while (done.size() < steps.size()) {
      List<Step> next = ready(done);
      if (next.isEmpty()) {
        throw cycle(done);
      }
      next.forEach(step -> done.add(step.name()));
    }
    for (String step : done.reversed()) {
      for (String earlier : before(step)) {
        Set<String> later = after.computeIfAbsent(earlier, each -> new HashSet<>());
        later.add(step);
        later.addAll(after(step));
      }
    }
  }

  private IllegalArgumentException cycle(Collection<String> done) {
    List<String> names = steps.stream().map(Step::name).toList();
    List<String> path = new ArrayList<>();
    String step = names.stream().filter(name -> !done.contains(name)).findFirst().orElseThrow();
    while (!path.contains(step)) {
      path.add(step);
      step = before(step).stream().filter(each -> !done.contains(each)).findFirst().orElseThrow();
    }
    List<String> cycle = new ArrayList<>(path.subList(path.indexOf(step), path.size()));
    cycle.add(step);
    return invalid(
        names.indexOf(step),
        "after",
        "steps must not wait for each other in a cycle, but " + String.join(" waits for ", cycle));
  }

  /** Returns the marked pivot; otherwise the single last step, if it has no compensation. */
  private Optional<Step> pivotOf(List<Step> all) {
    List<Step> marked = all.stream().filter(Step::isMarkedAsPivot).toList();
    if (marked.size() > 1) {
      throw invalid(
          all.lastIndexOf(marked.get(1)),
          "pivot",
          "'" + marked.getFirst().name() + "' is already the pivot, and there can be only one");
    }
    List<Step> last = all.stream().filter(step -> after(step.name()).isEmpty()).toList();
    return marked.isEmpty() && last.size() == 1 && last.getFirst().undo().isEmpty()
        ? Optional.of(last.getFirst())
        : marked.stream().findFirst();
  }

  private void validateStep(int index, Step step) {
    if (step.undoFails().isPresent() && step.undo().isEmpty()) {
      throw invalid(
          index,
          "undoFails",
          "the step '" + step.name() + "' has no compensation; remove this key");
    }
    if (step.reconcileEvery().isPresent() && step.undo().isEmpty()) {
      throw invalid(
          index,
          "reconcileEvery",
          "'"
              + step.name()
              + "' must have a compensation ('undo'), which the reconciliation job runs");
    }
    if (isPivot(step)) {
      if (step.undo().isPresent()) {
        throw invalid(index, "undo", "the pivot step is never compensated; remove this key");
      }
    } else if (isBehindPivot(step)) {
      requireSuccess(index, step);
    } else {
      requireCompensation(index, step);
    }
  }

  private void requireSuccess(int index, Step step) {
    if (step.undo().isPresent()) {
      throw invalid(
          index,
          "undo",
          "steps after the pivot '"
              + pivot.orElseThrow().name()
              + "' are never compensated; remove this key");
    }
    if (step.take().isPresent() || step.refuses().isPresent()) {
      throw invalid(
          index,
          step.take().isPresent() ? "take" : "refuses",
          "steps after the pivot '"
              + pivot.orElseThrow().name()
              + "' must not fail; move this step before the pivot");
    }
  }

  private void requireCompensation(int index, Step step) {
    if (step.take().isPresent() && step.undo().isEmpty()) {
      throw new IllegalArgumentException(
          path(index)
              + ": '"
              + step.name()
              + "' needs a compensation ('undo'), because later steps can fail; add one, or set 'pivot: true' on this step");
    }
    if (pivot.isPresent() && !after(step.name()).contains(pivot.get().name())) {
      throw invalid(
          index,
          "after",
          "'"
              + step.name()
              + "' can fail after the pivot '"
              + pivot.get().name()
              + "' has completed; order the pivot after it");
    }
  }

  private static String path(int index) {
    return "steps[" + index + "]";
  }

  private static IllegalArgumentException invalid(int index, String key, String problem) {
    return new IllegalArgumentException(path(index) + "." + key + ": " + problem);
  }

  // Queries.

  public List<Step> steps() {
    return steps;
  }

  public Step step(String name) {
    return Optional.ofNullable(byName.get(name)).orElseThrow();
  }

  /** Returns the direct predecessors of a step. */
  public List<String> before(String step) {
    return before.getOrDefault(step, List.of());
  }

  /**
   * Returns whether a step directly follows one of another service. A step without predecessors
   * waits for the order, which the first step's service accepts.
   */
  public boolean waitsForAnotherService(Step step) {
    List<String> predecessors = before(step.name());
    return predecessors.isEmpty()
        ? !steps.getFirst().at().equals(step.at())
        : predecessors.stream().anyMatch(other -> !step(other).at().equals(step.at()));
  }

  /** Returns the transitive successors of a step. */
  public Set<String> after(String step) {
    return after.getOrDefault(step, Set.of());
  }

  /** Returns the steps that are not done and whose predecessors all are. */
  public List<Step> ready(Collection<String> done) {
    List<Step> ready = new ArrayList<>();
    for (Step step : steps) {
      if (!done.contains(step.name()) && done.containsAll(before(step.name()))) {
        ready.add(step);
      }
    }
    return Collections.unmodifiableList(ready);
  }

  /**
   * Returns the steps that can be compensated now, because none of their successors remains to be
   * compensated.
   *
   * @param left the steps that remain to be compensated
   */
  public List<Step> undoable(Collection<String> left) {
    return steps.stream()
        .filter(step ->
            left.contains(step.name()) && after(step.name()).stream().noneMatch(left::contains))
        .toList();
  }

  /** Returns whether a step can have an effect that no order accounts for. */
  public boolean hasUnmatchedEffects() {
    return steps.stream().anyMatch(Step::mayBeUnmatched);
  }

  /** Returns whether any of these steps takes a resource. */
  public boolean takesSome(Collection<String> names) {
    return !Collections.disjoint(names, taking);
  }

  /** Returns whether these include all steps that take a resource. */
  public boolean takesAll(Collection<String> names) {
    return names.containsAll(taking);
  }

  /** Returns the pivot, the point of no return; empty if all steps can be compensated. */
  public Optional<Step> pivot() {
    return pivot;
  }

  public boolean isPivot(Step step) {
    return pivot.filter(step::equals).isPresent();
  }

  public boolean isBehindPivot(Step step) {
    return pivot.filter(decision -> after(decision.name()).contains(step.name())).isPresent();
  }

  /**
   * Returns the timeout of a step: its {@code within} setting, or else the default. The pivot
   * always has the default; it needs a timeout because orders can deadlock there over resources.
   *
   * @param defaultTimeout the default timeout
   */
  public Duration limit(Step step, Duration defaultTimeout) {
    return step.within().filter(within -> !isPivot(step)).orElse(defaultTimeout);
  }

  /**
   * Returns whether an order is past the point of no return: {@code done} includes the pivot or all
   * steps.
   */
  public boolean isDecided(Collection<String> done) {
    return pivot.filter(step -> done.contains(step.name())).isPresent()
        || done.size() == steps.size();
  }
}
