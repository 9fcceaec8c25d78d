package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.scenario.ScenarioException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.opentest4j.AssertionFailedError;

@Isolated("sets a system property")
class ExhaustiveSearchTest {
  private static final Path TOLD_EARLY = Path.of("src/test/resources/junit/told-early.yaml");

  @TempDir private Path folder;

  @BeforeEach
  void recordElsewhere() {
    System.setProperty("faultline.out", folder.toString());
  }

  @AfterEach
  void forget() {
    System.clearProperty("faultline.out");
  }

  private static ExhaustiveSearch election() {
    return ExhaustiveSearch.of(new RaftProtocol())
        .with("explore={operations: 0, timers: {election timeout: 1}, slowDisks: []}");
  }

  @Test
  void aPassReportsItsStatesAndGoals() {
    SearchReport report = election().check();

    assertThat(report.verdict()).isEqualTo(Verdict.PASS);
    assertThat(report.states()).isGreaterThan(report.depth());
    assertThat(report.evaluatedChecks()).contains("raft/election-safety");
    assertThat(report.reachedGoals()).contains("raft/leader-elected");
    assertThat(report.missedGoals()).contains("raft/leader-replaced");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aViolationFailsWithItsStepsAndAFileThatFailsToo() {
    Path file = folder.resolve("told-early-counterexample/counterexample.yaml");

    assertThatThrownBy(ExhaustiveSearch.of(TOLD_EARLY)::check)
        .isInstanceOf(AssertionFailedError.class)
        .hasMessageStartingWith("VIOLATION")
        .hasMessageContainingAll(
            "decided to commit T1.1", "@" + folder.resolve("cli") + " run " + file);
    assertThat(folder.resolve("cli")).exists();
    assertThatThrownBy(
            Simulations.of(file).seeds(1).tests().findFirst().orElseThrow().getExecutable()
                ::execute)
        .hasMessageContaining("(two-phase-commit/recorded-first)");
  }

  @Test
  void anExpectedViolationIsReturnedAndItsAbsenceFails() {
    ExhaustiveSearch search = ExhaustiveSearch.of(TOLD_EARLY).with("expect=violation");

    assertThat(search.check().counterexample()).isPresent();
    assertThatThrownBy(search.with("system.flaw=none")::check)
        .hasMessageStartingWith("PASS, not as expected");
  }

  @Test
  void aDiagnosticThatIsAnErrorFailsAPass() {
    ExhaustiveSearch search = election().with("system.config.reads=lease").beyondBudget();

    assertThat(search.check().verdict()).isEqualTo(Verdict.PASS);
    assertThatThrownBy(search.with("diagnostics.error=[faults]")::check)
        .hasMessageStartingWith("PASS, not as expected")
        .hasMessageContaining("[faults/broken-assumption]");
  }

  @Test
  void anUndecidedSearchFails() {
    assertThatThrownBy(election().maxDepth(2)::check)
        .isInstanceOf(AssertionFailedError.class)
        .hasMessageContainingAll("UNDECIDED", "limit on depth");
    assertThatThrownBy(election().maxStates(2)::check).hasMessageContaining("limit on states");
  }

  @Test
  void anInterruptionEndsTheSearch() {
    ExhaustiveSearch search = election();
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(search::check).hasMessageContaining("the search was interrupted");
    } finally {
      Thread.interrupted();
    }
  }

  @Test
  void itCanStartAfterAnEventOfTheRun() {
    assertThatThrownBy(ExhaustiveSearch.of(TOLD_EARLY).afterEvent(8)::check)
        .hasMessageContainingAll("VIOLATION", "(two-phase-commit/recorded-first)");

    // Not the number of steps, which differs between counterexamples of the same depth.
    ExhaustiveSearch search = ExhaustiveSearch.of(TOLD_EARLY).with("expect=violation");
    long fromStart = search.check().states();
    assertThat(search.afterEvent(8).check().states()).isLessThan(fromStart);
  }

  @Test
  void aScenarioWithoutBoundsIsRejected() {
    assertThatThrownBy(ExhaustiveSearch.of(new RaftProtocol())::check)
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("expected bounds");
  }
}
