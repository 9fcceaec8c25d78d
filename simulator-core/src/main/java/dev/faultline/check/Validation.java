package dev.faultline.check;

import java.util.Optional;
import org.apiguardian.api.API;

/** A rule that is judged once, when a run is over: a history check, a threshold. */
@API(status = API.Status.STABLE)
public interface Validation {
  /** The name that verdicts and {@code expect} use: {@code linearizable}, {@code latency.p99}. */
  String name();

  /**
   * Does it see by itself whether a run did what it was made for? Then a run in which no operation
   * succeeded is not undecided for that.
   */
  default boolean seesPurpose() {
    return false;
  }

  /** Does it look at single operations? Then they are kept, even where a summary was asked for. */
  default boolean readsHistory() {
    return true;
  }

  /** Judges the run. */
  Judgement judge(Ending ending);

  /**
   * What a validation found.
   *
   * @param evaluations how many operations or samples it judged
   * @param why one sentence: what was measured, what is wrong, or why it gave up
   * @param violation the broken rule in full, when the verdict is a violation
   * @param worst of a gate with {@code window} or {@code during}
   */
  record Judgement(
      Verdict verdict,
      long evaluations,
      Optional<String> why,
      Optional<Violation> violation,
      Optional<WorstSpan> worst) {
    /** Of a check that has no worst span. */
    public Judgement(
        Verdict verdict, long evaluations, Optional<String> why, Optional<Violation> violation) {
      this(verdict, evaluations, why, violation, Optional.empty());
    }

    /** The same, with the span that decided it. */
    public Judgement in(WorstSpan span) {
      return new Judgement(verdict, evaluations, why, violation, Optional.of(span));
    }
  }
}
