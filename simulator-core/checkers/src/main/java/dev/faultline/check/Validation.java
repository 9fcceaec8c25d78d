package dev.faultline.check;

import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A check that runs once at the end of a run, such as a history check or a threshold. One that also
 * implements {@link FactObserver} sees each fact during the run.
 */
@API(status = API.Status.STABLE)
public interface Validation {
  /** The name that verdicts and {@code expect} use: {@code linearizable}, {@code latency.p99}. */
  String name();

  /**
   * Returns whether this check itself verifies that the system did useful work. If so, the run is
   * not made undecided merely because no client operation succeeded.
   */
  default boolean seesPurpose() {
    return false;
  }

  /** Returns whether it reads individual operations; the history is then always kept. */
  default boolean readsHistory() {
    return true;
  }

  /** Checks the finished run. */
  Judgement judge(Ending ending);

  /**
   * The result of a check that runs at the end of a run.
   *
   * @param evaluations how many operations or samples it evaluated
   * @param why one sentence: what was measured, what is wrong, or why it gave up
   * @param violation the details, if the verdict is a violation
   * @param worst the time interval that decided the verdict of a per-window or per-fault gate
   * @param warnings the sentences on what limits a pass
   */
  record Judgement(
      Verdict verdict,
      long evaluations,
      Optional<String> why,
      Optional<Violation> violation,
      Optional<WorstSpan> worst,
      List<String> warnings) {
    /** Creates a result without a {@link WorstSpan}, as for a check on the whole run. */
    public Judgement(
        Verdict verdict, long evaluations, Optional<String> why, Optional<Violation> violation) {
      this(verdict, evaluations, why, violation, Optional.empty(), List.of());
    }

    /** Returns a copy that records the time window or fault that decided the verdict. */
    public Judgement in(WorstSpan span) {
      return new Judgement(verdict, evaluations, why, violation, Optional.of(span), warnings);
    }
  }
}
