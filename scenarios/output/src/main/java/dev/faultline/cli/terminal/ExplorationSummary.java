package dev.faultline.cli.terminal;

import dev.faultline.check.Verdict;
import dev.faultline.explore.Counterexample;
import dev.faultline.explore.Exploration;
import dev.faultline.explore.search.SearchBounds;
import dev.faultline.explore.search.SearchResult;
import dev.faultline.scenario.Expectation;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the terminal summary of {@code explore}. */
public final class ExplorationSummary {
  private static final int INDENT = 4;

  private final Exploration exploration;
  private final Ink ink;
  private final Rows rows;

  private ExplorationSummary(Exploration exploration, Ink ink) {
    this.exploration = exploration;
    this.ink = ink;
    this.rows = new Rows(ink);
  }

  /** Returns the summary of a search that took {@code nanos}. */
  public static String of(Exploration exploration, long nanos, Ink ink) {
    ExplorationSummary summary = new ExplorationSummary(exploration, ink);
    summary.headline(nanos);
    exploration.counterexample().ifPresentOrElse(summary::violation, summary::coverage);
    return summary.rows.toString();
  }

  /** A counterexample's steps are not counted as the depth is, so a violation shows no depth. */
  private void headline(long nanos) {
    SearchResult search = exploration.search();
    rows.line(
        0,
        verdict()
            + "  "
            + ink.strong(exploration.scenario().name())
            + "   "
            + (search.end() == SearchResult.End.EXHAUSTED ? "all " : "")
            + NumberFormats.count(search.states(), "state")
            + " in "
            + NumberFormats.duration(nanos)
            + (search.violation().isPresent() ? "" : " · depth " + search.depth()));
  }

  private String verdict() {
    Verdict verdict = exploration.verdict();
    String word = verdict.name();
    if (!(exploration.scenario().expect() instanceof Expectation.Pass)) {
      word += exploration.asExpected() ? ", as expected" : ", not as expected";
    }
    if (exploration.asExpected()) {
      return ink.good(word);
    }
    return verdict == Verdict.UNDECIDED ? ink.doubtful(word) : ink.bad(word);
  }

  private void violation(Counterexample found) {
    new ViolationPrinter(rows, List.of(found.violation())).write();
    rows.gap();
    List<String> steps = ScheduleStepFormatter.of(found.scenario());
    int digits = Integer.toString(steps.size()).length();
    for (int i = 0; i < steps.size(); i++) {
      String number = Integer.toString(i + 1);
      int margin = INDENT + digits + 2;
      List<String> lines = Rows.wrap(steps.get(i), Rows.WIDTH - margin);
      rows.line(INDENT + digits - number.length(), ink.faint(number) + "  " + lines.getFirst());
      lines.stream().skip(1).forEach(line -> rows.line(margin + 2, line));
    }
    rows.gap();
    bounds();
    expectation();
  }

  private void coverage() {
    rows.gap();
    rows.sentences("undecided", exploration.doubts());
    expectation();
    items(
        "operations",
        exploration.scenario().operations().stream()
            .map(each -> each.client() + " " + ScheduleStepFormatter.operation(each))
            .toList());
    bounds();
    rows.sentences("assumes", exploration.assumptions());
    rows.row("not used", "the scenario's faults, rates and latencies");
    boolean isComplete = exploration.search().end() == SearchResult.End.EXHAUSTED;
    items(isComplete ? "held" : "held so far", exploration.evaluated());
    items("never applied", exploration.neverEvaluated());
    items("needs run", exploration.skipped());
    items("reached", exploration.reachedGoals());
    items(isComplete ? "unreachable" : "not reached", exploration.missedGoals());
    if (isComplete) {
      rows.row(
          "hashing",
          String.format(
              Locale.ROOT,
              "a collision hid a state with a probability of at most %.0e",
              exploration.collisionProbability()));
    }
  }

  private void expectation() {
    Expectation expected = exploration.scenario().expect();
    if (!exploration.asExpected() && !(expected instanceof Expectation.Pass)) {
      rows.row("expected", expected.inWords());
    }
  }

  private void bounds() {
    SearchBounds bounds = exploration.bounds();
    List<String> all = new ArrayList<>();
    all.add(NumberFormats.count(exploration.scenario().system().nodes().size(), "server"));
    all.add(NumberFormats.count(exploration.scenario().operations().size(), "operation"));
    bounds.timers().forEach((name, firings) -> all.add(firings + " × '" + name + "'"));
    all.add(
        NumberFormats.count(
            bounds.timeouts(), bounds.timers().isEmpty() ? "timeout" : "other timeout"));
    boolean mayAllCrash = bounds.mayCrash().containsAll(exploration.scenario().system().nodes());
    all.add(
        NumberFormats.count(bounds.crashes(), "crash", "crashes")
            + (mayAllCrash || bounds.crashes() == 0 ? "" : " of " + names(bounds.mayCrash())));
    all.add(NumberFormats.count(bounds.duplicates(), "duplicate"));
    all.add(NumberFormats.count(bounds.pauses(), "pause"));
    rows.items("bounds", all);
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(" or "));
  }

  private void items(String label, List<String> items) {
    if (!items.isEmpty()) {
      rows.items(label, items);
    }
  }
}
