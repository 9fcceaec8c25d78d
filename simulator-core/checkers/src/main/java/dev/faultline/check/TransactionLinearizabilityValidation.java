package dev.faultline.check;

import java.util.List;
import java.util.Optional;

/**
 * The check {@code linearizable} for transactions, where it means strict serializability (Herlihy
 * and Wing, TOPLAS 1990). The dependency graph decides first, because the search is exponential in
 * the number of concurrent transactions.
 *
 * @param graph the check of strict serializability
 * @param search the linearizability search
 */
public record TransactionLinearizabilityValidation(Validation graph, Validation search)
    implements Validation {
  @Override
  public String name() {
    return search.name();
  }

  @Override
  public Judgement judge(Ending ending) {
    Judgement inferred = graph.judge(ending);
    if (inferred.verdict() == Verdict.PASS) {
      return inferred;
    }
    Judgement searched = search.judge(ending);
    if (inferred.verdict() == Verdict.UNDECIDED || searched.verdict() == Verdict.PASS) {
      return searched;
    }
    // Known failures are matched by the message of the search, so it is kept where there is one.
    Violation named = inferred.violation().orElseThrow();
    Violation found = searched.violation().orElse(named);
    Violation violation =
        new Violation(
            name(),
            ViolationMessage.ofText(found.message()),
            found.time(),
            Violation.AT_THE_END,
            List.of(),
            Optional.empty(),
            false,
            found.operations(),
            Optional.empty(),
            named.anomaly());
    return new Judgement(
        Verdict.VIOLATION,
        inferred.evaluations(),
        Optional.of(found.message()),
        Optional.of(violation));
  }
}
