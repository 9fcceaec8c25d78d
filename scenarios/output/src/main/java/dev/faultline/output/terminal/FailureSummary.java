package dev.faultline.output.terminal;

import dev.faultline.check.Violation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.reports.anomaly.HistoryReportView;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.NodeLogExcerpt;
import dev.faultline.reports.story.Story;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What broke in a run, and the few steps that led to it. Every command words a failure through this
 * class.
 *
 * @param result has a violation
 * @param story empty if the run was not recorded
 * @param errors the last error that each node logged before the violation
 */
public record FailureSummary(
    RunResult result, NodeNames names, Optional<Story> story, List<NodeLogExcerpt> errors) {
  private static final int USUAL_STEPS = 7;

  /** A run that was not shrunk can need a step for each of many faults. */
  private static final int MAX_STEPS = 12;

  private static final int SHOWN_ERRORS = 3;
  private static final int SHOWN_FRAMES = 6;
  private static final int SHOWN_VIOLATIONS = 3;

  /** Summarizes a run that was not recorded, from its faults and the violation's evidence. */
  public static FailureSummary of(RunResult result, NodeNames names) {
    return new FailureSummary(result, names, Optional.empty(), List.of());
  }

  public static FailureSummary of(ExplanationInput account, NodeNames names) {
    return new FailureSummary(
        account.result(),
        names,
        Optional.of(ExplanationBuilder.of(account).named(names)),
        NodeLogExcerpt.lastErrors(account));
  }

  /** Returns the sentence that follows the verdict. */
  public static String answer(Violation violation, NodeNames names) {
    return answer(names.in(violation.headline()), violation.check());
  }

  /** Returns the same for a failure that is known only by its words. */
  public static String answer(String headline, String check) {
    return OutputSanitizer.of(headline) + " (" + check + ")";
  }

  private Violation violation() {
    return result.violations().getFirst();
  }

  /** Adds the evidence, with the main steps. */
  public void addTo(SummaryLayout layout) {
    addTo(layout, USUAL_STEPS);
  }

  /** Adds the evidence, with this many steps unless the explanation needs more. */
  void addTo(SummaryLayout layout, int total) {
    List<Story.Step> steps = story.map(all -> all.mainSteps(total)).orElse(List.of());
    int omitted = Math.max(0, steps.size() - Math.max(total, MAX_STEPS));
    layout
        .evidence(rows -> {
          if (omitted > 0) {
            rows.line(
                2,
                "after " + NumberFormats.count(omitted, "earlier step") + ", which explain lists:");
          }
          steps(
              rows,
              steps.isEmpty() ? faultsAndFacts() : steps.subList(omitted, steps.size()),
              layout.ink());
        })
        .evidence(rows -> anomaly(rows, steps.isEmpty()))
        .evidence(this::stacks)
        .evidence(this::loggedErrors)
        .evidence(this::otherViolations);
  }

  private List<Story.Step> faultsAndFacts() {
    Stream<Story.Step> faults =
        result.faults().stream()
            .filter(fault -> fault.skipped().isEmpty() && fault.from() <= violation().time())
            .toList()
            .reversed()
            .stream()
            .limit(USUAL_STEPS)
            .map(fault -> step(fault.from(), fault.title() + length(fault)));
    Stream<Story.Step> facts =
        violation().evidence().stream()
            .map(each -> step(each.time(), each.node() + " " + each.fact().describe()));
    return Stream.concat(faults.toList().reversed().stream(), facts)
        .sorted(Comparator.comparingLong(Story.Step::time))
        .toList();
  }

  private String length(FaultSpan fault) {
    return fault.spent() > fault.from()
            && fault.spent() < Math.min(violation().time(), result.duration())
        ? " for " + NumberFormats.duration(fault.spent() - fault.from())
        : "";
  }

  private Story.Step step(long time, String text) {
    return new Story.Step(time, List.of(), names.in(text), false);
  }

  /** A schedule has only an order, so its times would mislead. */
  private String moment(Story.Step step) {
    return result.notes().schedule().isPresent() ? "-" : NumberFormats.moment(step.time());
  }

  private void steps(Rows rows, List<Story.Step> steps, TerminalStyle ink) {
    int width = steps.stream().mapToInt(step -> moment(step).length()).max().orElse(0);
    for (Story.Step step : steps) {
      String moment = moment(step);
      List<String> lines = Rows.wrap(step.brief(), Rows.WIDTH - width - 4);
      UnaryOperator<String> style = step.culprit() ? ink::bad : UnaryOperator.identity();
      rows.line(2 + width - moment.length(), moment + "  " + style.apply(lines.getFirst()));
      lines.stream().skip(1).forEach(line -> rows.line(width + 4, style.apply(line)));
    }
  }

  /** The steps have the operations, but not the dependencies that make them a cycle. */
  private void anomaly(Rows rows, boolean lacksSteps) {
    HistoryReportView.of(violation())
        .filter(report -> lacksSteps || report.findings().getFirst().summary().isEmpty())
        .ifPresent(new HistoryAnomalyPrinter(rows, 2)::belowHeadline);
  }

  private void stacks(Rows rows) {
    String stack = violation().stack().orElse("");
    if (violation().isOfNodeFailure()) {
      ProgramOutputFormatter.stacks(rows, 2, stack);
    } else {
      stack.lines().limit(SHOWN_FRAMES).forEach(line -> rows.line(2, line));
    }
    ProgramOutputFormatter.diagnosis(rows, 2, result.notes().diagnosis());
  }

  private void loggedErrors(Rows rows) {
    String shown =
        violation().message() + violation().stack().orElse("") + result.notes().diagnosis();
    errors.stream()
        .filter(error -> !shown.contains(error.entries().getFirst().line().text().strip()))
        .limit(SHOWN_ERRORS)
        .forEach(error -> ProgramOutputFormatter.error(rows, error, names));
  }

  private void otherViolations(Rows rows) {
    List<Violation> others = result.violations().subList(1, result.violations().size());
    rows.sentences(
        "also", AbbreviatedLists.lines(others, SHOWN_VIOLATIONS, each -> answer(each, names)));
  }
}
