package dev.faultline.junit;

import dev.faultline.check.Verdict;
import dev.faultline.explore.Counterexample;
import dev.faultline.explore.Exploration;
import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The result of an {@link ExhaustiveSearch} that ended as its scenario expects. */
@API(status = API.Status.STABLE)
public final class SearchReport {
  private final Exploration exploration;

  SearchReport(Exploration exploration) {
    this.exploration = exploration;
  }

  public Verdict verdict() {
    return exploration.verdict();
  }

  /** Returns the number of distinct states that it visited. */
  public long states() {
    return exploration.search().states();
  }

  /** Returns the depth up to which all paths were checked, or that of the violation. */
  public int depth() {
    return exploration.search().depth();
  }

  /** Returns the names of the checks that had something to evaluate in some state. */
  public List<String> evaluatedChecks() {
    return exploration.evaluated();
  }

  /** Returns the names of the protocol's coverage goals that some path reached. */
  public List<String> reachedGoals() {
    return exploration.reachedGoals();
  }

  /** Returns the names of its other coverage goals. */
  public List<String> missedGoals() {
    return exploration.missedGoals();
  }

  /** Returns a shortest path to the expected violation, as a scenario that can be run. */
  public Optional<Scenario> counterexample() {
    return exploration.counterexample().map(Counterexample::scenario);
  }
}
