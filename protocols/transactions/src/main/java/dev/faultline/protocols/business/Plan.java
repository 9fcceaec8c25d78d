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
 * The steps of a business: which waits for which, and which decides. Up to the pivot, every step
 * can be undone; behind it, every step succeeds in the end (Richardson 2018, section 4.3.2).
 */
public final class Plan {
  /** More steps than any business has. */
  static final int MOST_STEPS = 100;

  private final List<Step> steps;

  /** Looked up only. */
  private final Map<String, Step> byName = new HashMap<>();

  /** What each step waits for; looked up only. */
  private final Map<String, List<String>> before = new HashMap<>();

  /** What comes after each step, however late; looked up only. */
  private final Map<String, Set<String>> after = new HashMap<>();

  private final Optional<Step> pivot;

  /** The names of the steps that take something. */
  private final List<String> taking;

  /**
   * @param services that there are
   * @throws IllegalArgumentException when the steps do not fit together, beginning with the place
   *     of the one that does not
   */
  public Plan(List<Step> steps, List<String> services) {
    requireSteps(steps);
    this.steps = List.copyOf(steps);
    for (int i = 0; i < steps.size(); i++) {
      add(steps, i, services);
    }
    followInOrder();
    this.pivot = pivotOf(steps);
    this.taking = steps.stream().filter(step -> step.take().isPresent()).map(Step::name).toList();
    for (int i = 0; i < steps.size(); i++) {
      requireUndoing(i, steps.get(i));
    }
  }

  /** A plan of the same steps, which are all done at once and can all be undone. */
  public static Plan atOnce(List<Step> steps, List<String> services) {
    return new Plan(steps.stream().map(Step::atOnce).toList(), services);
  }

  // What is checked, in this order.

  private static void requireSteps(List<Step> steps) {
    if (steps.isEmpty() || steps.size() > MOST_STEPS) {
      throw new IllegalArgumentException(
          "steps: expected 1 to " + MOST_STEPS + " steps, got " + steps.size());
    }
  }

  private void add(List<Step> all, int place, List<String> services) {
    Step step = all.get(place);
    if (byName.putIfAbsent(step.name(), step) != null) {
      throw complaint(place, "do", "there is a step '" + step.name() + "' already");
    }
    if (!services.contains(step.at())) {
      throw new UnknownWordException(path(place) + ".at", step.at(), services);
    }
    List<String> names = all.stream().map(Step::name).toList();
    List<String> waitsFor =
        step.after().orElse(place == 0 ? List.of() : List.of(names.get(place - 1)));
    for (String other : waitsFor) {
      if (!names.contains(other)) {
        throw new UnknownWordException(path(place) + ".after", other, names);
      }
    }
    before.put(step.name(), waitsFor);
  }

  /** Goes through the steps as they could be done; whatever is left waits for itself. */
  private void followInOrder() {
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
    return complaint(names.indexOf(step), "after", "a cycle: " + String.join(" waits for ", cycle));
  }

  /** The step that is marked; else the last one, if it alone is last and nothing undoes it. */
  private Optional<Step> pivotOf(List<Step> all) {
    List<Step> marked = all.stream().filter(Step::isMarkedAsPivot).toList();
    if (marked.size() > 1) {
      throw complaint(
          all.lastIndexOf(marked.get(1)),
          "pivot",
          "'" + marked.getFirst().name() + "' is the pivot already");
    }
    List<Step> last = all.stream().filter(step -> after(step.name()).isEmpty()).toList();
    return marked.isEmpty() && last.size() == 1 && last.getFirst().undo().isEmpty()
        ? Optional.of(last.getFirst())
        : marked.stream().findFirst();
  }

  private void requireUndoing(int place, Step step) {
    if (step.sticks().isPresent() && step.undo().isEmpty()) {
      throw complaint(place, "sticks", "nothing undoes '" + step.name() + "'; leave it out");
    }
    if (isPivot(step)) {
      if (step.undo().isPresent()) {
        throw complaint(place, "undo", "nothing undoes the pivot; leave it out");
      }
    } else if (isBehindPivot(step)) {
      requireSuccess(place, step);
    } else {
      requireCompensation(place, step);
    }
  }

  private void requireSuccess(int place, Step step) {
    if (step.undo().isPresent()) {
      throw complaint(
          place,
          "undo",
          "nothing is undone behind the pivot '" + pivot.orElseThrow().name() + "'; leave it out");
    }
    if (step.take().isPresent() || step.refuses().isPresent()) {
      throw complaint(
          place,
          step.take().isPresent() ? "take" : "refuses",
          "what comes behind the pivot '"
              + pivot.orElseThrow().name()
              + "' has to succeed; put it before the pivot");
    }
  }

  private void requireCompensation(int place, Step step) {
    if (step.take().isPresent() && step.undo().isEmpty()) {
      throw new IllegalArgumentException(
          path(place)
              + ": '"
              + step.name()
              + "' needs an undo, for steps after it can fail; or make it the pivot");
    }
    if (pivot.isPresent() && !after(step.name()).contains(pivot.get().name())) {
      throw complaint(
          place,
          "after",
          "'"
              + step.name()
              + "' can fail when the pivot '"
              + pivot.get().name()
              + "' is done; let the pivot come after it");
    }
  }

  private static String path(int place) {
    return "steps[" + place + "]";
  }

  private static IllegalArgumentException complaint(int place, String key, String problem) {
    return new IllegalArgumentException(path(place) + "." + key + ": " + problem);
  }

  // What protocols ask.

  /** All of them, in the order in which they were written. */
  public List<Step> steps() {
    return steps;
  }

  /** The one of that name. */
  public Step step(String name) {
    return Optional.ofNullable(byName.get(name)).orElseThrow();
  }

  /** What a step waits for. */
  public List<String> before(String step) {
    return before.getOrDefault(step, List.of());
  }

  /** What comes after a step, however late. */
  public Set<String> after(String step) {
    return after.getOrDefault(step, Set.of());
  }

  /** Those that nothing holds up any more, of those that are not done. */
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
   * Those that can be undone next: the last one of each branch.
   *
   * @param left what has to be undone
   */
  public List<Step> undoable(Collection<String> left) {
    return steps.stream()
        .filter(step ->
            left.contains(step.name()) && after(step.name()).stream().noneMatch(left::contains))
        .toList();
  }

  /** Does one of these steps take something? */
  public boolean takesSome(Collection<String> names) {
    return !Collections.disjoint(names, taking);
  }

  /** Are all steps that take something among these? */
  public boolean takesAll(Collection<String> names) {
    return names.containsAll(taking);
  }

  /** The step that decides; empty when all of them can be undone. */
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
   * How long a step may take before its order is given up. A limit of its own does not bind the
   * pivot, but it does not wait for ever: orders can wait there for what the others have taken.
   *
   * @param patience for steps without a limit of their own
   */
  public Duration limit(Step step, Duration patience) {
    return step.within().filter(within -> !isPivot(step)).orElse(patience);
  }

  /** Has the order been decided for good? */
  public boolean isDecided(Collection<String> done) {
    return pivot.filter(step -> done.contains(step.name())).isPresent()
        || done.size() == steps.size();
  }
}
