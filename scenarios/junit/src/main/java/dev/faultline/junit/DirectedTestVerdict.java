package dev.faultline.junit;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.debugger.NodeState;
import dev.faultline.execution.UntestedRuns;
import dev.faultline.fault.FailedAdminCommand;
import dev.faultline.fault.IdleFault;
import dev.faultline.fault.UntestedFaults;
import dev.faultline.history.Operation;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/** Ends the run of a directed test, and fails the test with an explanation if it did not pass. */
final class DirectedTestVerdict {
  private static final TerminalStyle INK = new TerminalStyle(false, true);
  private static final int MAX_SHOWN_SERVERS = 9;

  private final DirectedRun run;
  private final Optional<Throwable> thrown;
  private final List<String> states;
  private final List<IdleFault> idle;
  private final Optional<UntestedFaults> untested;
  private final RunResult result;

  /**
   * @param thrown what ended the test's steps early
   */
  DirectedTestVerdict(DirectedRun run, Optional<Throwable> thrown) {
    this.run = run;
    this.thrown = thrown;
    this.states = thrown.isPresent() && !run.simulation().isStopped() ? states() : List.of();
    this.idle = run.interventions().idleFaults();
    this.untested = run.interventions().untestedFaults();
    this.result = run.finish();
  }

  private List<String> states() {
    Map<NodeId, NodeState> all = new LinkedHashMap<>();
    run.servers().stream()
        .limit(MAX_SHOWN_SERVERS)
        .forEach(node -> all.put(node, NodeState.of(node, run.simulation())));
    Map<String, String> common = NodeState.common(all.values());
    List<String> lines = new ArrayList<>();
    if (common.isEmpty() || all.values().stream().distinct().count() > 1) {
      all.forEach((node, state) -> lines.add(node + " " + state.without(common)));
    }
    if (!common.isEmpty()) {
      lines.add("all " + new NodeState(false, common).without(Map.of()));
    }
    return lines;
  }

  /** Fails the test if it has to; a {@code demanded} check must not be undecided. */
  void raise(List<String> demanded) {
    if (!result.violations().isEmpty()) {
      throw failure(violation());
    }
    Optional<String> problem =
        undecided()
            .or(() -> thrown.map(DirectedTestVerdict::describe))
            .or(() -> unchecked(demanded))
            .or(this::untested);
    if (problem.isPresent()) {
      throw failure(explain(problem.get()));
    }
    if (undecidedChecks().findAny().isPresent()) {
      ScenarioUnderTest.remark(
          "not checked: "
              + undecidedChecks().map(CheckResult::name).collect(Collectors.joining(", ")));
    }
    idleFaults().forEach(fault -> ScenarioUnderTest.remark("never acted: " + fault));
  }

  /** A test may exercise only some checks, and needs no successful operation. */
  private Optional<String> undecided() {
    return Stream.concat(
            result.undecided().stream().filter(any -> run.simulation().isStopped()),
            result.checks().stream()
                .filter(SeedRun::gaveUp)
                .map(check -> check.name() + ": " + check.why().orElse("it gave up")))
        .findFirst()
        .map("undecided: "::concat);
  }

  /** The steps may well assert that an admin command changes nothing. */
  private Optional<String> untested() {
    return untested
        .filter(any -> FailedAdminCommand.among(result.faults()).isEmpty())
        .map(faults -> "undecided: " + UntestedRuns.describe(faults, run.names()));
  }

  private Stream<CheckResult> undecidedChecks() {
    return result.checks().stream().filter(check -> check.verdict() == Verdict.UNDECIDED);
  }

  private Optional<String> unchecked(List<String> demanded) {
    return undecidedChecks()
        .filter(check -> demanded.contains(check.name()))
        .findFirst()
        .map(check ->
            "undecided: "
                + check.name()
                + ": "
                + check.why().orElse("it had nothing to evaluate")
                + "; only continuations have a recovery phase");
  }

  private static String describe(Throwable thrown) {
    return thrown instanceof AssertionError && thrown.getMessage() != null
        ? thrown.getMessage().strip()
        : thrown.toString();
  }

  private List<String> idleFaults() {
    return idle.stream().map(fault -> fault.label() + ": " + fault.why()).toList();
  }

  private Scenario replayed() {
    return run.scenario().edited(draft -> draft.recovery = HealingPolicy.NONE);
  }

  private TestFailureMessageBuilder messages() {
    return new TestFailureMessageBuilder(
        replayed(),
        run.protocols(),
        TestFailureFileWriter.below(CallingTest.name()),
        Swarm.DEFAULT_HANG_TIMEOUT);
  }

  private String violation() {
    return SeedSystemProperties.only().isPresent()
        ? TestFailureMessageBuilder.withoutRerun(result, run.names(), run.protocols())
        : messages().ofDirected(result);
  }

  private String explain(String problem) {
    Rows state = new Rows(INK).sentences("state", states).sentences("never acted", idleFaults());
    Optional<Operation> awaited =
        thrown
            .filter(AwaitFailedError.class::isInstance)
            .flatMap(error -> ((AwaitFailedError) error).operation());
    String text =
        problem + "\nat " + NumberFormats.moment(result.end()) + ", seed " + result.seed() + "\n\n";
    return run.protocols()
        .secrets()
        .redacted(
            SeedSystemProperties.only().isPresent()
                ? text + state
                : text + messages().ofDirected(result, awaited, state));
  }

  /** Keeps the line of the test that failed, and the values that an IDE compares. */
  private AssertionFailedError failure(String message) {
    Throwable cause = thrown.filter(any -> !(any instanceof AwaitFailedError)).orElse(null);
    AssertionFailedError error =
        cause instanceof AssertionFailedError own
                && own.isExpectedDefined()
                && result.violations().isEmpty()
            ? new AssertionFailedError(message, own.getExpected(), own.getActual(), cause)
            : new AssertionFailedError(message, cause);
    thrown.ifPresent(origin -> error.setStackTrace(origin.getStackTrace()));
    return error;
  }
}
