package dev.faultline.maelstrom.workload.set;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.Acknowledged;
import dev.faultline.maelstrom.workload.Judgements;
import dev.faultline.maelstrom.workload.set.ElementHistory.State;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.stream.Stream;

/**
 * Requires every final read to have each element that was acknowledged or read before it.
 *
 * <p>Jepsen looks only at the read that was invoked last, which it draws at random from the
 * concurrent final reads. Here that is always the same client's, so all of them count.
 *
 * @param noun what the workload calls an element
 */
record NoLossCheck(String name, String noun) implements Validation {
  @Override
  public Judgement judge(Ending ending) {
    SetAnalysis analysis = SetAnalysis.of(ending.history(), ending.duration());
    int evaluations = analysis.elements().size();
    List<ElementHistory> missing = analysis.missing();
    if (!missing.isEmpty()) {
      return violation(analysis, missing, ending);
    }
    int unsettled = analysis.in(State.LOST).size();
    if (unsettled > 0) {
      return Judgements.undecided(
          evaluations,
          "the last read lacks "
              + NumberFormats.count(unsettled, noun)
              + ", but it may be stale, and no final read returned a result");
    }
    int stable = analysis.in(State.STABLE).size();
    return stable == 0
        ? Judgements.undecided(evaluations, "no " + noun + " was both added and read")
        : Judgements.pass(evaluations, NumberFormats.countWithVerb(stable, noun) + " stable");
  }

  private Judgement violation(SetAnalysis analysis, List<ElementHistory> missing, Ending ending) {
    ElementHistory element = missing.getFirst();
    List<CompletedRead> lacking =
        analysis.finalReads().stream().filter(element::isMissingFrom).toList();
    CompletedRead read = lacking.getFirst();
    Operation insertion = element.insertion();
    Operation known =
        insertion.outcome() instanceof Outcome.Ok
                && insertion.completed() < read.operation().invoked()
            ? insertion
            : element.known().orElseThrow();
    ViolationMessage message =
        ViolationMessage.withSignature(
                "a final read lacks a known %2$s",
                "the final read of %s lacks %s %d, which %s at %s",
                read.elements().node(),
                noun,
                element.element(),
                confirmation(known),
                NumberFormats.moment(known.completed()))
            .withDetails(extent(lacking.size(), analysis.finalReads().size(), missing.size() - 1));
    List<Operation> operations = Stream.of(insertion, known, read.operation()).distinct().toList();
    return Judgements.violation(name, analysis.elements().size(), message, operations, ending);
  }

  private static String confirmation(Operation known) {
    return switch (((Outcome.Ok<?>) known.outcome()).result()) {
      case Acknowledged insertion -> insertion.node() + " acknowledged";
      case Elements read -> "a read of " + read.node() + " returned";
      default -> throw new IllegalStateException("not a result of a set: " + known);
    };
  }

  private String extent(int lacking, int finalReads, int others) {
    return "; it is missing from "
        + lacking
        + " of "
        + NumberFormats.count(finalReads, "final read")
        + (others == 0
            ? ""
            : ", and "
                + NumberFormats.count(others, "more " + noun + " is", "more " + noun + "s are")
                + " missing from at least one");
  }
}
