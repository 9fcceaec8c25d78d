package dev.faultline.junit;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Protocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.opentest4j.TestAbortedException;

/**
 * A test that drives a simulated cluster step by step.
 *
 * <pre>{@code
 * @Test
 * void readsItsWriteBehindAPartition() {
 *   DirectedTest.of(new MirrorProtocol()).run(cluster -> {
 *     cluster.partition(List.of("n1"), List.of("n2"));
 *     cluster.call("c1", new RegisterOperation.Write("a"));
 *     cluster.call("c2", new RegisterOperation.Read());
 *   });
 * }
 * }</pre>
 *
 * <p>Invariants are checked after every event, and the history when the steps have ended. There is
 * no generated load and no recovery phase. The system properties are those of {@link
 * SimulationTest}.
 */
@API(status = API.Status.STABLE)
public final class DirectedTest {
  /** The settings of generated load, of the phases and of campaigns. */
  private static final Pattern FOR_CAMPAIGNS =
      Pattern.compile(
          "^(duration|recovery|pacing|fuzz|diagnostics|workload\\.(rate|arrivals|think|keys|mix))[.=]");

  private final ScenarioUnderTest subject;
  private final List<String> overrides = new ArrayList<>();

  private DirectedTest(ScenarioUnderTest subject) {
    this.subject = subject;
  }

  /** Tests a protocol with its defaults. It need not be registered as a service. */
  public static DirectedTest of(Protocol<?> protocol) {
    return new DirectedTest(ScenarioUnderTest.of(protocol));
  }

  /** Tests a protocol that is on the class path, such as {@code raft}, with its defaults. */
  public static DirectedTest of(String protocol) {
    return of(Protocols.visibleTo(DirectedTest.class.getClassLoader()).require(protocol));
  }

  /** Tests the system of a scenario that has no faults, operations or gates. */
  public static DirectedTest of(Path scenario) {
    return new DirectedTest(ScenarioUnderTest.of(DirectedTest.class.getClassLoader(), scenario));
  }

  /** Overrides settings, such as {@code system.nodes=5} or {@code seed=7}; the last one wins. */
  public DirectedTest with(String... settings) {
    overrides.addAll(List.of(settings));
    return this;
  }

  /**
   * Starts the cluster, and takes the steps.
   *
   * @throws AssertionError if a check is violated, a handler throws, an await fails, or the steps
   *     throw. The message explains it, and names a page and a scenario that replays the run
   */
  public void run(Consumer<TestCluster> steps) {
    Scenario base = base();
    overrides.stream()
        .filter(FOR_CAMPAIGNS.asPredicate())
        .forEach(setting ->
            ScenarioUnderTest.remark(
                setting
                    + " has no effect on the steps of a directed test, only on campaigns that continue them"));
    take(steps, base.withSeed(SeedSystemProperties.only().orElse(base.seed())), demanded(base));
  }

  /**
   * {@linkplain #run Takes the steps}, and returns a campaign whose seeds all begin with them. Each
   * then continues with random faults and operations, and a recovery phase.
   */
  public Simulations continuations(Consumer<TestCluster> steps) {
    String yaml =
        new ScenarioWriter(subject.protocols())
            .print(take(steps, base(), List.of()), Optional.empty());
    return Simulations.of(ScenarioUnderTest.parsing(subject.protocols(), yaml, "prefix"))
        .in(CallingTest.name());
  }

  /** Returns the single checks that the test has selected itself. */
  private List<String> demanded(Scenario base) {
    List<Check> usual = new ScenarioWriter(subject.protocols()).defaults(base).checks();
    return CheckSelection.listed(base).stream()
        .filter(check -> !base.checks().equals(usual))
        .flatMap(check ->
            check instanceof Check.Rule(String name)
                ? Stream.of(name)
                : check.consistencyModel().map(ConsistencyModel::key).stream())
        .toList();
  }

  /** Returns the steps as a prefix. They fail unless each demanded check reaches a verdict. */
  private Scenario take(Consumer<TestCluster> steps, Scenario base, List<String> demanded) {
    DirectedRun run = new DirectedRun(base, subject.protocols());
    Optional<Throwable> thrown = Optional.empty();
    try {
      steps.accept(new TestCluster(run, this::parseFault));
    } catch (TestAbortedException assumption) {
      run.simulation().abandon();
      throw assumption;
    } catch (AssertionError | RuntimeException e) {
      thrown = Optional.of(e);
    }
    new DirectedTestVerdict(run, thrown).raise(demanded);
    return run.prefix();
  }

  private Scenario base() {
    Scenario scenario = subject.load(overrides).withoutExploreSection();
    if (!scenario.faults().isEmpty()
        || !scenario.operations().isEmpty()
        || !scenario.thresholds().isEmpty()
        || scenario.schedule().isPresent()
        || scenario.prefix().isPresent()
        || scenario.isStored()
        || !(scenario.expect() instanceof Expectation.Pass)) {
      throw new IllegalArgumentException(
          "the scenario of a directed test may state only the system and its environment;"
              + " faults, operations, gates and expectations belong in the test");
    }
    return scenario;
  }

  Fault parseFault(String fault) {
    List<String> settings = new ArrayList<>(overrides);
    settings.add("faults=[{ at: 0s, " + fault + " }]");
    return subject.load(settings, repeated -> {}).faults().getFirst();
  }
}
