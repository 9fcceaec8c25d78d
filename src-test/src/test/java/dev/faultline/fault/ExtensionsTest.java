package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.scenario.LanguageExtensions;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioSchema;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Sections;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A new section, trigger, fault, gate and figure work from YAML to replay, although no stable type
 * has grown. The test is in this package because {@link Effects} is not public.
 */
class ExtensionsTest {
  private static final Metric LATE_LEADERS =
      new Metric("lateLeaders", "leaders of late terms", MetricUnit.COUNT);

  @About("Defines the trigger LateLeader, and counts its occurrences.")
  public record LateTerms(@About("The first late term.") int from)
      implements TriggerDefinitions, MetricCollector.Provider {
    private boolean isLateLeader(Fact fact) {
      return fact instanceof Leadership leadership && leadership.term() >= from;
    }

    @Override
    public SortedMap<String, Predicate<Fact>> triggers() {
      return new TreeMap<>(Map.of("LateLeader", this::isLateLeader));
    }

    @Override
    public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      return List.of(new Counter(this::isLateLeader));
    }
  }

  private static final class Counter implements MetricCollector {
    private final Predicate<Fact> counted;
    private int count;

    Counter(Predicate<Fact> counted) {
      this.counted = counted;
    }

    @Override
    public List<Metric> metrics() {
      return List.of(LATE_LEADERS);
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {
      count += counted.test(fact) ? 1 : 0;
    }

    @Override
    public Measurements measure(long end) {
      return new Measurements(List.of(LATE_LEADERS.exactly(count)), List.of(), List.of());
    }
  }

  @About("A limit on the number of pauses.")
  public record Pauses(@About("The limit.") int atMost) implements Validation {
    @Override
    public String name() {
      return "pauses";
    }

    @Override
    public Judgement judge(Ending ending) {
      long count =
          ending.faults().stream().filter(span -> span.kind().word().equals("pause")).count();
      Optional<Violation> violation =
          Optional.of(
                  new Violation(
                      name(),
                      "too many",
                      ending.end(),
                      Violation.AT_THE_END,
                      List.of(),
                      Optional.empty()))
              .filter(found -> count > atMost);
      Verdict verdict = violation.isPresent() ? Verdict.VIOLATION : Verdict.PASS;
      return new Judgement(verdict, 1, violation.map(Violation::message), violation);
    }
  }

  private static final Protocols PROTOCOLS =
      Protocols.installed()
          .with(
              LanguageExtensions.BUILT_IN
                  .withSection("lateTerms", LateTerms.class)
                  .withGate("pauses", Pauses.class));
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
  private static final ScenarioWriter WRITER = new ScenarioWriter(PROTOCOLS);

  /** The first pause causes an election, whose winner triggers the second. */
  private static final String YAML =
      """
      duration: 5s
      system: { protocol: raft, nodes: 3 }
      workload: { clients: 1, rate: 5/s }
      lateTerms: { from: 2 }
      faults:
        - { at: 1s, for: 1s, pause: { target: leader } }
        - { on: { fact: LateLeader, after: 1s }, for: 1s, pause: { target: reporter } }
      checks: [linearizable, raft, { pauses: { atMost: 2 } }, { figure: { lateLeaders: { atLeast: 2 } } }]
      """;

  private static Scenario load(String... overrides) {
    return LOADER.parse(YAML, "extended", List.of(overrides));
  }

  private static RunResult run(Scenario scenario) {
    PreparedRun run = scenario.prepare(PROTOCOLS);
    return new Simulation(run.deployment(), run.settings(), run.options()).run();
  }

  @Test
  void aFaultActsOnItsResolvedTargetAndATriggerFiresAtItsNode() {
    RunResult result = run(load());

    NodeId first = result.leaders().get(0).node();
    NodeId second = result.leaders().get(1).node();
    assertThat(second).isNotEqualTo(first);
    assertThat(result.faults())
        .map(FaultSpan::label)
        .containsExactly("pause " + first, "pause " + second);
    assertThat(result.faults().getFirst().affected().nodes()).containsExactly(first);
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aSectionReachesTheRunAndItsFigureTheResult() {
    RunResult early = run(load());
    RunResult never = run(load("lateTerms.from=99"));

    assertThat(early.measurements().values()).containsExactly(LATE_LEADERS.exactly(2));
    assertThat(never.measurements().values()).containsExactly(LATE_LEADERS.exactly(0));
    assertThat(never.computeIdleFaults()).map(IdleFault::id).containsExactly("pause-LateLeader");
    assertThat(never.verdict()).as("the gate on the figure").isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aRecordingIsWrittenAndReplaysWithTheSameFingerprintChecksAndFigures() {
    RunResult original = run(load());
    Scenario recording = load().recording(original, "1.0");

    for (String text :
        List.of(WRITER.print(recording, Optional.empty()), WRITER.printBriefly(recording))) {
      Scenario read = LOADER.parse(text, "recording", List.of());
      RunResult replayed = run(read);
      assertThat(read).isEqualTo(recording);
      assertThat(replayed.fingerprint()).isEqualTo(original.fingerprint());
      assertThat(replayed.checks()).isEqualTo(original.checks());
      assertThat(replayed.measurements()).isEqualTo(original.measurements());
    }
  }

  @Test
  void theValidationOfGeneratedAndShrunkScenariosAcceptsExtensions() {
    assertThat(new ScenarioValidator(PROTOCOLS).problem(load())).isEmpty();
  }

  @Test
  void aCampaignUsesAStatedFaultWithANewTrigger() {
    assertThat(new Swarm(PROTOCOLS).neverDrawn(load())).isEmpty();
  }

  @Test
  void aScenarioWithATriggerIsWrittenAndReadBack() {
    assertThat(LOADER.parse(WRITER.printBriefly(load()), "copy", List.of())).isEqualTo(load());
  }

  @Test
  @Tag("system")
  void aViolationOfAGateShrinksToOneFault() {
    Scenario minimal =
        new Shrinker(PROTOCOLS, "1.0", new ShrinkLimits(1_500, Duration.ofMinutes(10)))
            .shrink(load("workload.rate=1/s", "checks=[{ pauses: { atMost: 0 } }]"))
            .orElseThrow()
            .scenario();

    Scenario read = LOADER.parse(WRITER.printBriefly(minimal), "minimal", List.of());
    assertThat(read.faults()).map(fault -> fault.effect().kind().word()).containsExactly("pause");
    assertThat(run(read).violations()).map(Violation::check).containsExactly("pauses");
  }

  @Test
  void copiesAndGeneratedScenariosKeepTheSections() {
    Sections sections = Sections.NONE.with(new LateTerms(2));
    RunSettings settings = load().prepare(PROTOCOLS).settings();

    assertThat(load().edited(draft -> draft.operations = List.of()).extensions())
        .isEqualTo(sections);
    assertThat(new Swarm(PROTOCOLS).scenario(load(), 7).extensions()).isEqualTo(sections);
    assertThat(settings.replaying(List.of(), List.of()).extensions().get(LateTerms.class))
        .contains(new LateTerms(2));
  }

  @Test
  void recordsThatDifferOnlyInAnExtensionAreNotEqual() {
    RunSettings settings = load().prepare(PROTOCOLS).settings();

    assertThat(load()).isEqualTo(load()).hasSameHashCodeAs(load());
    assertThat(load()).isNotEqualTo(load("lateTerms.from=3"));
    assertThat(settings).isNotEqualTo(settings.with(Sections.NONE));
  }

  @Test
  void misspeltNamesGetTheNearestValidOne() {
    Map.of("lateTerms", "lateTerm", "pauses", "pausess", "LateLeader", "LateLeadr")
        .forEach((valid, misspelt) ->
            assertThatThrownBy(() -> LOADER.parse(YAML.replace(valid, misspelt), "bad", List.of()))
                .hasMessageFindingMatch("did you mean '?" + valid));
  }

  @Test
  void theSchemaDescribesTheExtensions() {
    JsonNode schema = JsonMapper.shared().readTree(ScenarioSchema.generate(PROTOCOLS));

    assertThat(schema.at("/definitions/Scenario/properties").has("lateTerms")).isTrue();
    assertThat(schema.get("definitions").propertyNames())
        .contains("ExtensionsTest.LateTerms", "ExtensionsTest.Pauses");
  }
}
