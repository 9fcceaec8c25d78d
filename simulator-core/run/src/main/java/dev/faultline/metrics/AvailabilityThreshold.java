package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.figures.UnseenLoss;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.OperationSummary;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.history.RunMeasurements;
import dev.faultline.service.CustomOperation;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.values.About;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import dev.faultline.values.Share;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * A gate that requires at least this share of the fault phase's operations to succeed. Those that
 * never started count as lost.
 *
 * @param of only operations of the kind with this name count
 */
@About("The minimum share of operations that must succeed.")
public record AvailabilityThreshold(Share atLeast, Optional<String> of)
    implements Gate, StatedLimit, LossSensitiveGate {
  public AvailabilityThreshold(Share atLeast) {
    this(atLeast, Optional.empty());
  }

  @Override
  public String name() {
    return "availability" + of.map(kind -> "." + kind).orElse("");
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Optional<String> assumption(Ending ending) {
    return ThresholdResultBuilder.unstarted(
        ending, "as lost" + of.map(kind -> " if of kind " + kind).orElse(""));
  }

  @Override
  public boolean countsUnstarted() {
    return of.isEmpty();
  }

  @Override
  public Judgement judge(Ending ending) {
    ClientStatistics traffic = ClientStatistics.of(ending);
    OperationStats stats = traffic.measured();
    Optional<OperationSummary.Served> served = served(traffic);
    if (served.isEmpty()) {
      return ThresholdResultBuilder.undecided(
          "no operation"
              + ofKind()
              + " was scheduled"
              + ThresholdResultBuilder.afterWarmUp(ending)
              + (of.isEmpty() && stats.counts().total() > 0
                  ? " that counts for availability"
                  : ""));
    }
    SloGateMeasurement reading = read(served.get(), stats, traffic.serviceLevels());
    // Finding outages may take a second run, which the passing seeds of a campaign must not need.
    if (of.isEmpty() && reading.verdict() == Verdict.VIOLATION) {
      reading = reading.withText(reading.words() + longestOutage(traffic, ending));
    }
    CoordinatedOmission omitted = CoordinatedOmission.of(ending);
    return ThresholdResultBuilder.undecidedIf(
        reading.withUnstarted(stats, ending.readings()).judgement(name(), describeLimit(), ending),
        () ->
            missingEvidence(served, omitted.measured(), omitted)
                .or(() -> MissingEvidence.faultAmidRefusals(ending)));
  }

  @Override
  public boolean missesLimitWith(UnseenLoss loss, Ending ending) {
    return served(ClientStatistics.of(ending))
        .filter(all -> missesLimitWith(loss, all.share(), new Span(0, ending.duration())))
        .isPresent();
  }

  /**
   * Like {@link #missesLimitWith(UnseenLoss, Ending)}, for a period with this share of successes.
   */
  boolean missesLimitWith(UnseenLoss loss, double served, Span span) {
    return served * (1 - loss.extent().shareBetween(span.from(), span.to())) < atLeast.value();
  }

  @Override
  public Optional<String> warning(Ending ending) {
    return served(ClientStatistics.of(ending))
        .flatMap(all -> sample().shortfall(all.due(), "operations", ending));
  }

  private Optional<String> missingEvidence(
      Optional<OperationSummary.Served> served, Span span, CoordinatedOmission omitted) {
    LongPredicate isMissedWith =
        lost ->
            served
                .filter(all -> (double) (all.succeeded() - lost) / all.due() < atLeast.value())
                .isPresent();
    return omitted
        .ofWaitsAndErrors(tolerated(), span, of, 1)
        .or(() -> MissingEvidence.servedOnlyInRecovery(omitted.ending(), span, of, isMissedWith));
  }

  /** Returns this limit in a form that can be evaluated on any time interval of a run. */
  SloGate gate(RunMeasurements readings, CoordinatedOmission omitted) {
    return new SloGate(
        describeLimit(),
        sample(),
        entry -> covers(entry, readings),
        stats ->
            served(stats)
                .map(
                    served -> read(served, stats, omitted.levels()).withUnstarted(stats, readings)),
        (stats, span) -> missingEvidence(served(stats), span, omitted));
  }

  private boolean covers(LedgerEntry entry, RunMeasurements readings) {
    Record operation = entry.operation().operation();
    String type =
        operation instanceof CustomOperation custom
            ? custom.name()
            : operation.getClass().getName();
    return of.isEmpty() || of.get().equals(readings.kinds().getOrDefault(type, type));
  }

  private SloGateMeasurement read(
      OperationSummary.Served served, OperationStats stats, ServiceLevels levels) {
    SloGateMeasurement reading = read(served);
    ClassCounts counts = stats.counts();
    boolean lostOnlyAtEnd =
        counts.counted()
            == counts.of(OperationClass.SUCCEEDED) + counts.counted(OperationClass.OPEN_AT_END);
    return reading.verdict() == Verdict.VIOLATION
            && lostOnlyAtEnd
            && levels.losesOnlyOperationsInProgress()
        ? reading.undecided(
            "the others were still in progress when the run ended, and their normal latency is unknown because nothing succeeded before the first fault; start the fault later")
        : reading;
  }

  private SloGateMeasurement read(OperationSummary.Served served) {
    return new SloGateMeasurement(
        served.share() >= atLeast.value() ? Verdict.PASS : Verdict.VIOLATION,
        served.due(),
        served.share(),
        1 - served.share(),
        ThresholdResultBuilder.share(served.succeeded(), served.due())
            + " of "
            + served.due()
            + " operations"
            + ofKind()
            + " succeeded",
        false);
  }

  /** Returns the share of operations that may be lost. */
  private double tolerated() {
    return 1 - atLeast.value();
  }

  private RequiredSampleSize sample() {
    return RequiredSampleSize.tolerating(tolerated());
  }

  @Override
  public String describeLimit() {
    return "at least " + atLeast;
  }

  @Override
  public Optional<String> describeFigure(Ending ending) {
    return served(ClientStatistics.of(ending))
        .map(all -> NumberFormats.percent(all.share(), Rounding.DOWN))
        .map(share -> "availability" + of.map(" of "::concat).orElse("") + " " + share);
  }

  private String ofKind() {
    return of.map(kind -> " of kind " + kind).orElse("");
  }

  private Optional<OperationSummary.Served> served(ClientStatistics traffic) {
    return of.isEmpty()
        ? served(traffic.measured())
        : Optional.ofNullable(traffic.byKind().get(of.get()));
  }

  private static Optional<OperationSummary.Served> served(OperationStats stats) {
    ClassCounts counts = stats.counts();
    return counts.counted() == 0
        ? Optional.empty()
        : Optional.of(
            new OperationSummary.Served(counts.counted(), counts.of(OperationClass.SUCCEEDED)));
  }

  private static String longestOutage(ClientStatistics traffic, Ending ending) {
    return traffic
        .serviceLevels()
        .outages(ending.readings().period().from(), Long.MAX_VALUE)
        .stream()
        .max(Comparator.comparingLong(SubjectOutage::length))
        .map(outage ->
            " (longest outage "
                + ThresholdResultBuilder.span(outage.from(), outage.to())
                + (outage.subject().isAll() ? "" : ", of " + outage.subject().name())
                + ")")
        .orElse("");
  }
}
