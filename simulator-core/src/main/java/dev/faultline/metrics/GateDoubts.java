package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Makes a pass undecided where a gate did not see a part of the run. */
final class GateDoubts {
  private GateDoubts() {}

  /** A business that only refuses, as when its stock has run out, tests nothing. */
  static Judgement ofLoad(Judgement judgement, Ending ending) {
    return doubted(
        judgement,
        () ->
            Traffic.of(ending)
                .disruptions()
                .onlyRefusals()
                .map(span ->
                    "in "
                        + Measured.span(span.from(), span.to())
                        + " operations were refused and none succeeded, so nothing was tested"));
  }

  /** The same for a gate on faults, which sees only their stretches. */
  static Judgement ofFaults(Judgement judgement, Ending ending) {
    return doubted(
        ofLoad(judgement, ending), () -> Impacts.of(ending).flatMap(GateDoubts::lossesOfNoFault));
  }

  private static Optional<String> lossesOfNoFault(Impacts impacts) {
    return impacts.unexplained().stream()
        .findFirst()
        .map(loss ->
            loss.lost()
                + " operations were lost in "
                + Measured.span(loss.from(), loss.to())
                + ", perhaps a late effect of a fault")
        .or(() -> lossesOutsideStretches(impacts));
  }

  private static Optional<String> lossesOutsideStretches(Impacts impacts) {
    long lost = impacts.lossesOutsideStretches();
    String why =
        impacts.hidesDips()
            ? " cannot be told from a peak of losses before the faults; let the system settle first"
            : " are more than before the faults, perhaps a lasting effect of one";
    return lost < UnexplainedLoss.LEAST
        ? Optional.empty()
        : Optional.of(lost + " operations that were lost later" + why);
  }

  /** Anything but a violation is undecided where it is not known whether a fault did harm. */
  static Judgement ofHiddenDips(Judgement judgement, Stream<FaultImpact> impacts) {
    return impacts
        .filter(impact -> impact.mayHideDip() && judgement.verdict() != Verdict.VIOLATION)
        .findFirst()
        .map(impact ->
            Measured.nothing(
                impact.inWords()
                    + ": its "
                    + impact.lost()
                    + " lost operations cannot be told from a peak of losses before the faults;"
                    + " let the system settle first"))
        .orElse(judgement);
  }

  static Judgement doubted(Judgement judgement, Supplier<Optional<String>> doubt) {
    return judgement.verdict() != Verdict.PASS
        ? judgement
        : doubt
            .get()
            .map(why -> Measured.nothing(judgement.why().orElseThrow() + ", but " + why))
            .orElse(judgement);
  }
}
