package dev.faultline.junit;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.Execution;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.explore.Counterexample;
import dev.faultline.explore.Exploration;
import dev.faultline.explore.Explorer;
import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.explore.prefix.PrefixConverter;
import dev.faultline.explore.prefix.RunPrefix;
import dev.faultline.explore.search.SearchLimits;
import dev.faultline.explore.search.SearchListener;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.ExplorationSummary;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.opentest4j.AssertionFailedError;

/**
 * Tries every order of events of a small scenario within bounds, as {@code faultline explore} does.
 *
 * <pre>{@code
 * @Test
 * void survivesAnyCrash() {
 *   ExhaustiveSearch.of(new ChainProtocol()).with("explore={operations: 2, crashes: 1}").check();
 * }
 * }</pre>
 */
@API(status = API.Status.STABLE)
public final class ExhaustiveSearch {
  private static final TerminalStyle INK = new TerminalStyle(false, true);

  private final ScenarioUnderTest subject;
  private final List<String> overrides = new ArrayList<>();
  private final SearchLimits machine = SearchLimits.ofMachine();
  private int maxDepth = machine.depth();
  private long maxStates = machine.states();
  private Optional<Duration> timeLimit = Optional.empty();
  private OptionalLong event = OptionalLong.empty();
  private boolean beyondBudget;

  private ExhaustiveSearch(ScenarioUnderTest subject) {
    this.subject = subject;
  }

  /** Searches a protocol with its defaults. {@link #with} has to state the bounds. */
  public static ExhaustiveSearch of(Protocol<?> protocol) {
    return new ExhaustiveSearch(ScenarioUnderTest.of(protocol));
  }

  /** Searches a protocol in a scenario. The protocol need not be registered as a service. */
  public static ExhaustiveSearch of(Protocol<?> protocol, Path scenario) {
    return new ExhaustiveSearch(ScenarioUnderTest.of(protocol, scenario));
  }

  /** Searches a scenario whose protocol is on the class path. */
  public static ExhaustiveSearch of(Path scenario) {
    return new ExhaustiveSearch(
        ScenarioUnderTest.of(ExhaustiveSearch.class.getClassLoader(), scenario));
  }

  /** Overrides bounds and other settings, such as {@code explore.crashes=1}; the last one wins. */
  public ExhaustiveSearch with(String... settings) {
    overrides.addAll(List.of(settings));
    return this;
  }

  /** Starts after this event of the scenario's own run, as {@code explore --from} does. */
  public ExhaustiveSearch afterEvent(long number) {
    event = OptionalLong.of(number);
    return this;
  }

  /** Also searches a protocol whose safety depends on clocks or message delays. */
  public ExhaustiveSearch beyondBudget() {
    beyondBudget = true;
    return this;
  }

  /** Gives up when all paths up to this depth are checked. */
  public ExhaustiveSearch maxDepth(int depth) {
    require(depth >= 1, "maxDepth must be at least 1, got " + depth);
    maxDepth = depth;
    return this;
  }

  /** Gives up after about this many states. */
  public ExhaustiveSearch maxStates(long states) {
    require(states >= 1, "maxStates must be at least 1, got " + states);
    maxStates = states;
    return this;
  }

  /** Gives up after this time. */
  public ExhaustiveSearch timeLimit(Duration limit) {
    require(limit.isPositive(), "timeLimit must be positive, got " + limit);
    timeLimit = Optional.of(limit);
    return this;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }

  /**
   * Runs the search. An interruption of the calling thread ends it.
   *
   * @throws AssertionFailedError if it finds a violation or is undecided, unless the scenario
   *     expects that, or if a diagnostic is an error; the message has the steps of a
   *     counterexample, and the command that runs it
   * @throws ScenarioException if the scenario has no bounds, or cannot be searched
   */
  public SearchReport check() {
    long began = System.nanoTime();
    List<Diagnostic> found = new ArrayList<>();
    Scenario scenario = subject.load(overrides, found::add);
    Exploration exploration = explore(scenario, found::add);
    Diagnostics diagnostics =
        ScenarioDiagnostics.redacted(scenario, subject.protocols(), found)
            .and(exploration.diagnostics().all());
    diagnostics.lines().forEach(ScenarioUnderTest::remark);
    if (!exploration.asExpected() || diagnostics.hasErrors()) {
      ExplorationSummary summary =
          new ExplorationSummary(exploration, diagnostics, Optional.empty(), INK);
      String text =
          VerbosityOptions.isVerboseByDefault(System.getenv())
              ? summary.verbose(System.nanoTime() - began)
              : summary.concise(each -> new Execution(each, subject.protocols(), false)).head()
                  + "\n";
      throw new AssertionFailedError(
          text + exploration.counterexample().map(ExhaustiveSearch::reproduction).orElse(""));
    }
    return new SearchReport(exploration);
  }

  private Exploration explore(Scenario scenario, Consumer<Diagnostic> found) {
    SearchLimits limits =
        new SearchLimits(maxDepth, maxStates, machine.bytes(), timeLimit, machine.jobs());
    Thread caller = Thread.currentThread();
    SearchListener listener =
        new SearchListener() {
          @Override
          public boolean isCancelled() {
            return caller.isInterrupted();
          }
        };
    try {
      Scenario start = event.isPresent() ? prefix(scenario, event.getAsLong(), found) : scenario;
      return new Explorer(start, subject.protocols(), beyondBudget).explore(limits, listener);
    } catch (NotExplorableException e) {
      throw new ScenarioException(scenario.name() + ": " + e.getMessage());
    }
  }

  private Scenario prefix(Scenario scenario, long last, Consumer<Diagnostic> found) {
    RunPrefix prefix =
        new PrefixConverter(subject.protocols(), beyondBudget, SimulationStartListener.NONE)
            .convert(subject.load(List.of(), repeated -> {}), scenario, overrides, last);
    prefix.diagnostics().forEach(found);
    return prefix.scenario();
  }

  private static String reproduction(Counterexample found) {
    TestFailureFileWriter files = TestFailureFileWriter.below("");
    Rows rows = new Rows(INK);
    try {
      String file = files.write(found).toString();
      rows.whole("scenario", file);
      rows.whole("replay", files.command("run", file));
      rows.whole("explain", files.command("explain", file));
    } catch (IOException e) {
      rows.row("files", "cannot be written: " + e);
    }
    return rows.toString();
  }
}
