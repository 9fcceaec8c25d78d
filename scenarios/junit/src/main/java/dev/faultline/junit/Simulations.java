package dev.faultline.junit;

import dev.faultline.campaign.OlderFailures;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.StoredScenarios;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.simulation.Protocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apiguardian.api.API;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.AssertionFailedError;

/**
 * Simulations of a protocol as dynamic tests: a failed one for each seed that does not end as
 * expected, and one for all seeds together.
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> survivesWhateverItTolerates() {
 *   return Simulations.of(new ChainProtocol()).with("fuzz.nodes=5").seeds(200).tests();
 * }
 * }</pre>
 *
 * <p>The system properties are those of {@link SimulationTest}.
 */
@API(status = API.Status.STABLE)
public final class Simulations {
  private static final long FIRST_SEED = 1;
  private static final Duration NO_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE);

  private final ScenarioUnderTest subject;
  private final List<String> overrides = new ArrayList<>();
  private int seeds = 100;
  private long firstSeed = FIRST_SEED;
  private int stopAfter = 3;
  private Duration hangTimeout = Swarm.DEFAULT_HANG_TIMEOUT;
  private boolean swarm;
  private Optional<String> folder = Optional.empty();

  private Simulations(ScenarioUnderTest subject) {
    this.subject = subject;
  }

  /**
   * Simulates a protocol with its defaults. The scenario of each seed is drawn within what the
   * protocol tolerates.
   */
  public static Simulations of(Protocol<?> protocol) {
    return new Simulations(ScenarioUnderTest.of(protocol)).swarm(true);
  }

  /** Simulates a protocol in a scenario. The protocol need not be registered as a service. */
  public static Simulations of(Protocol<?> protocol, Path scenario) {
    return new Simulations(ScenarioUnderTest.of(protocol, scenario));
  }

  /** Simulates a scenario whose protocol is on the class path. */
  public static Simulations of(Path scenario) {
    return of(scenario, Simulations.class.getClassLoader());
  }

  static Simulations of(ScenarioUnderTest subject) {
    return new Simulations(subject);
  }

  static Simulations of(Path scenario, ClassLoader classes) {
    return new Simulations(ScenarioUnderTest.of(classes, scenario));
  }

  /**
   * Overrides settings of the scenario, such as {@code network.loss=2%}; the last one wins. Drawn
   * values can be pinned with overrides such as {@code fuzz.nodes=5}.
   */
  public Simulations with(String... settings) {
    overrides.addAll(List.of(settings));
    return this;
  }

  /** Sets the number of seeds; the default is 100. A scenario with a schedule runs once. */
  public Simulations seeds(int count) {
    seeds = requirePositive("seeds", count);
    return this;
  }

  /** Sets the first seed. The default is 1, or the scenario's own seed if it is minimal. */
  public Simulations from(long seed) {
    firstSeed = seed;
    return this;
  }

  /** Sets whether a scenario is drawn for each seed even without a {@code fuzz} section. */
  public Simulations swarm(boolean always) {
    swarm = always;
    return this;
  }

  /** Sets the number of failed seeds that ends the test; the default is 3. */
  public Simulations stopAfter(int failures) {
    stopAfter = requirePositive("stopAfter", failures);
    return this;
  }

  /**
   * Sets the timeout after which a handler or a check counts as hanging, which fails and ends the
   * test. The default is 10 s. A test of a single seed has no timeout.
   */
  public Simulations hangTimeout(Duration longest) {
    hangTimeout = longest;
    return this;
  }

  /**
   * Sets the subfolder for the failures of this test, which is otherwise named after the calling
   * test.
   */
  Simulations in(String name) {
    folder = Optional.of(name);
    return this;
  }

  private static int requirePositive(String what, int value) {
    if (value < 1) {
      throw new IllegalArgumentException(what + " must be at least 1, got " + value);
    }
    return value;
  }

  /**
   * The tests, for a method with {@code @TestFactory}. The seeds are run at once, since
   * {@code @Timeout} limits only that method.
   *
   * @throws ScenarioException when the scenario cannot be used
   */
  public Stream<DynamicTest> tests() {
    return findings().toList().stream()
        .map(finding -> DynamicTest.dynamicTest(finding.title(), finding::raise));
  }

  Stream<TestResult> findings() {
    List<Diagnostic> ofInput = new ArrayList<>();
    Scenario scenario = subject.load(overrides, ofInput::add).withoutExploreSection();
    TestDiagnostics diagnostics =
        new TestDiagnostics(scenario, subject.protocols(), isDrawn(scenario), ofInput);
    if (scenario.schedule().isPresent() && !isDrawn(scenario)) {
      return takeSchedule(scenario, diagnostics);
    }
    ScheduleSupport.refuseToVary(scenario, "a test that draws scenarios");
    // A minimal scenario is known to reach its bug under its own seed only.
    boolean minimal = scenario.found().isPresent() && !isDrawn(scenario);
    long first = minimal && firstSeed == FIRST_SEED ? scenario.seed() : firstSeed;
    Seeds asked = SeedSystemProperties.orElse(new Seeds(first, seeds));
    boolean needsMoreSeeds =
        minimal && OlderFailures.includes(scenario) && SeedSystemProperties.only().isEmpty();
    Seeds range =
        needsMoreSeeds
            ? new Seeds(asked.first(), Math.max(asked.count(), OlderFailures.SEEDS))
            : asked;
    boolean regression = minimal && range.first() == scenario.seed();
    // A single seed has no timeout, so that a debugger can stop in its handlers.
    Duration timeout = range.count() == 1 ? NO_TIMEOUT : hangTimeout;
    TestResults findings =
        new TestResults(
            range,
            stopAfter,
            timeout,
            minimal ? witnessOnlyOnOwnSeed(scenario) : scenarioPerSeed(scenario),
            regression,
            subject.protocols(),
            failureText(scenario, timeout),
            diagnostics);
    return StreamSupport.stream(findings, false);
  }

  /** A schedule is one run: under another seed its steps may be impossible. */
  private Stream<TestResult> takeSchedule(Scenario scenario, TestDiagnostics diagnostics) {
    return StreamSupport.stream(
        new TestResults(
            new Seeds(scenario.seed(), 1),
            stopAfter,
            NO_TIMEOUT,
            seed -> scenario,
            /* regression= */ true,
            subject.protocols(),
            failureText(scenario, NO_TIMEOUT),
            diagnostics),
        false);
  }

  private boolean isDrawn(Scenario scenario) {
    return swarm || scenario.fuzz().isPresent() || StoredScenarios.hasPrefixToContinue(scenario);
  }

  /** Only the shrunk scenario's own seed must reach its witness; other seeds run differently. */
  private static LongFunction<Scenario> witnessOnlyOnOwnSeed(Scenario minimal) {
    Scenario plain = StoredScenarios.forOtherSeeds(minimal);
    return seed -> seed == minimal.seed() ? minimal : plain.withSeed(seed);
  }

  private LongFunction<Scenario> scenarioPerSeed(Scenario scenario) {
    if (!isDrawn(scenario)) {
      return scenario::withSeed;
    }
    TestFailureFileWriter files = failureFiles();
    return SeedSystemProperties.only().isPresent()
        ? seed -> debuggedScenario(scenario, seed, files)
        : new Swarm(subject.protocols()).withHangTimeout(hangTimeout).scenarios(scenario);
  }

  private Scenario debuggedScenario(Scenario base, long seed, TestFailureFileWriter files) {
    Path failure = files.folderOf(base, seed);
    Swarm swarm = new Swarm(subject.protocols()).withoutWatchdog();
    return DrawnScenarioFile.read(failure, base, subject.protocols())
        .orElseGet(
            () -> ThreadNamingTape.named("drawing seed " + seed, () -> swarm.scenario(base, seed)));
  }

  /**
   * Runs one scenario unchanged, such as one that {@link FaultlineArbitraries} generated.
   *
   * @return the run and its result
   * @throws AssertionFailedError if it does not end as expected; the message says why, and how to
   *     reproduce it
   */
  public SeedRun check(Scenario scenario) {
    SeedRun run = new SeedRunner(subject.protocols()).run(scenario);
    if (TestResults.failed(run)) {
      throw new AssertionFailedError(failureText(scenario, hangTimeout).of(run));
    }
    return run;
  }

  private TestFailureMessageBuilder failureText(Scenario written, Duration hangTimeout) {
    return new TestFailureMessageBuilder(written, subject.protocols(), failureFiles(), hangTimeout);
  }

  private TestFailureFileWriter failureFiles() {
    return TestFailureFileWriter.below(folder.orElseGet(() -> CallingTest.nameFor(overrides)));
  }
}
