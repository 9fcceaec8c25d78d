package dev.faultline.reports.story;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.metrics.Availability;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.reports.DominantDip;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the {@link Story} that explains a run. */
public final class ExplanationBuilder {
  /** The check name that a violation has if a handler never returned. */
  public static final String HANG = "hang";

  /** The name of the check that the system makes progress after the faults. */
  public static final String LIVENESS = StallExplainer.LIVENESS;

  ExplanationBuilder() {}

  /** Explains the first violation, or summarizes a run without one. */
  public static Story of(ExplanationInput account) {
    Story story =
        PluginLoader.providers(RunExplainerPlugin.class).stream()
            .flatMap(family -> family.explain(account).stream())
            .findFirst()
            .orElseGet(() -> extended(account, general(account)));
    String diagnosis = account.result().notes().diagnosis();
    if (diagnosis.isEmpty()) {
      return story;
    }
    String stack =
        Stream.concat(story.stack().lines(), diagnosis.lines().map(OutputSanitizer::of))
            .collect(Collectors.joining("\n"));
    return new Story(
        story.opening(), story.headline(), story.reason(), stack, story.steps(), story.picture());
  }

  private static Story extended(ExplanationInput account, Story general) {
    Story story = general;
    for (RunExplainerPlugin family : PluginLoader.providers(RunExplainerPlugin.class)) {
      story = family.extend(account, story);
    }
    return story;
  }

  private static Story general(ExplanationInput account) {
    if (ScheduleEndExplainer.appliesTo(account)) {
      return new ScheduleEndExplainer(account).story();
    }
    Optional<Violation> violation = account.violation();
    if (violation.isEmpty()) {
      String incomplete =
          PluginLoader.providers(RunExplainerPlugin.class).stream()
              .flatMap(family -> family.incomplete(account.result()).stream())
              .findFirst()
              .map(clause -> ", but " + clause)
              .orElse("");
      return listingFaults(account, headlineWithoutViolation(account) + incomplete, "");
    }
    Violation broken = violation.get();
    if (broken.stack().isPresent()) {
      return new HandlerFailureExplainer(account, broken).story();
    }
    if (!broken.operations().isEmpty()) {
      return new HistoryAnomalyExplainer(account, broken).story();
    }
    if (!broken.evidence().isEmpty()) {
      return new FactConflictExplainer(account, broken).story();
    }
    if (OverloadExplainer.appliesTo(account, broken)) {
      return new OverloadExplainer(account, broken).story();
    }
    if (StallExplainer.appliesTo(account, broken)) {
      return new StallExplainer(account, broken).story();
    }
    if (account.rule(broken.check()).isPresent() && !account.faults().isEmpty()) {
      return new FactConflictExplainer(account, broken).story();
    }
    String outage =
        broken.check().equals(StallExplainer.AVAILABILITY)
            ? account.worstOutage().map(worst -> "; " + worst.describe()).orElse("")
            : "";
    // Without evidence, as from a user's own check, the cause is unknown.
    return listingFaults(
        account,
        ViolationMessageTimeEditor.abbreviated(broken.message()) + outage,
        account.reason(broken.check()));
  }

  private static Story listingFaults(ExplanationInput account, String headline, String reason) {
    Story.Picture faults = Story.Picture.of(new TreeSet<>(), List.of(), account.faults());
    return new Story(Story.Opening.FAULTS, headline, reason, "", List.of(), faults);
  }

  /** Returns what the system calls a write, if it lost any. */
  private static Optional<String> lostWrites(LazyMeasurements measured) {
    return measured
        .writes()
        .filter(writes ->
            measured.value(writes.lost().name()).flatMap(MetricValue::knownAmount).orElse(0.0) > 0)
        .map(LazyMeasurements.WriteMetrics::noun);
  }

  private static String headlineWithoutViolation(ExplanationInput account) {
    if (account.result().verdict() == Verdict.UNDECIDED) {
      return "Undecided: " + whyUndecided(account.result());
    }
    if (account.hasSchedule()) {
      return "No rule was broken in the steps of the schedule";
    }
    Optional<String> lost =
        account.result().readings().figures().flatMap(ExplanationBuilder::lostWrites);
    if (lost.isPresent()) {
      return "No rule was broken, but " + lost.get() + "s were lost";
    }
    Availability availability = account.result().availability();
    if (availability.due() == 0) {
      return "No rule was broken";
    }
    List<String> impairments = impairments(account);
    if (impairments.isEmpty() && account.faults().isEmpty() && availability.share() == 1) {
      return "No rule was broken";
    }
    return "No rule was broken; availability was "
        + NumberFormats.percent(availability.share(), Rounding.DOWN)
        + (impairments.isEmpty() ? "" : ", with " + String.join(" and ", impairments));
  }

  /** Lists what the availability of the whole run may hide. */
  private static List<String> impairments(ExplanationInput account) {
    MeasuredOutages outages = account.outages();
    List<String> parts = new ArrayList<>();
    int total = outages.total().size();
    if (total > 0) {
      parts.add(
          (total == 1 ? "an outage of " : NumberFormats.count(total, "outage") + " of up to ")
              + NumberFormats.duration(longest(outages.total())));
    }
    // A shorter one is a failover of one part.
    if (longest(outages.partial()) > ProblemThresholds.BRIEF_NANOS) {
      parts.add("a partial outage of " + NumberFormats.duration(longest(outages.partial())));
    }
    slowOperations(account, !parts.isEmpty())
        .or(() -> DominantDip.describe(account.result()))
        .ifPresent(parts::add);
    return parts;
  }

  private static long longest(List<SubjectOutage> outages) {
    return outages.stream().mapToLong(SubjectOutage::length).max().orElse(0);
  }

  /** Counts the slow successes if they outnumber the losses, and explain an outage or are many. */
  private static Optional<String> slowOperations(ExplanationInput account, boolean hasOutage) {
    RunResult result = account.result();
    Availability availability = result.availability();
    long slow = new ServiceLevelFormatter(result).slow();
    // Without faults, only the start-up misses the default objective.
    boolean areMany =
        (!account.faults().isEmpty() || result.traffic().serviceLevels().objective().isStated())
            && (double) slow > ProblemThresholds.NOTABLE_SHARE * (double) availability.due();
    return slow > availability.due() - availability.succeeded() && (hasOutage || areMany)
        ? Optional.of(NumberFormats.count(slow, "slow operation"))
        : Optional.empty();
  }

  private static String whyUndecided(RunResult result) {
    Stream<String> ofChecks =
        result.checks().stream()
            .filter(check -> check.verdict() == Verdict.UNDECIDED)
            .map(check -> check.name() + check.why().map(why -> ", " + why).orElse(""));
    return Stream.concat(result.undecided().stream(), ofChecks)
        .findFirst()
        .orElse("nothing was checked");
  }
}
