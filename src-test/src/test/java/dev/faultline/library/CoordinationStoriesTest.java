package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.controller.ControllerFact.Disobeyed;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.protocols.coordination.CoordinationFact.PassedBarrier;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.Response;
import dev.faultline.protocols.coordination.service.TreeResult;
import dev.faultline.protocols.discovery.DiscoveryFact;
import dev.faultline.protocols.discovery.EndpointsService;
import dev.faultline.protocols.exclusion.ExclusionFact.HolderFenced;
import dev.faultline.protocols.exclusion.ExclusionFact.Locked;
import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.gossip.GossipFact;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the library's scenarios of locks, counters and naming say of themselves. */
@Tag("system")
class CoordinationStoriesTest {
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", "."), "scenarios/library");
  private static final Protocols PROTOCOLS = Protocols.installed();

  private record Run(PreparedRun prepared, RunResult result, List<Reported> facts) {
    <F extends Fact> List<F> of(Class<F> type) {
      return facts.stream().map(Reported::fact).filter(type::isInstance).map(type::cast).toList();
    }

    List<String> reporters(Class<? extends Fact> type) {
      return facts.stream()
          .filter(each -> type.isInstance(each.fact()))
          .map(each -> each.node().name())
          .toList();
    }

    /** When facts of a kind were reported, in seconds. */
    List<Double> times(Class<? extends Fact> type) {
      return facts.stream()
          .filter(each -> type.isInstance(each.fact()))
          .map(each -> each.time() / 1e9)
          .toList();
    }

    /** Of the operations before the recovery. */
    List<Operation> history() {
      return result.history().stream().filter(each -> each.intended() < result.duration()).toList();
    }

    List<Object> results() {
      return history().stream()
          .<Object>map(each ->
              each.outcome() instanceof Outcome.Ok<?>(Object value) ? value : each.outcome())
          .toList();
    }

    /** When operations were due that did not succeed, in seconds, once the system had started. */
    List<Double> failures() {
      return history().stream()
          .filter(each -> !(each.outcome() instanceof Outcome.Ok))
          .map(each -> each.intended() / 1e9)
          .filter(time -> time > 2)
          .toList();
    }

    long most(String level) {
      return result.levels().stream()
          .filter(curve -> curve.name().equals(level))
          .flatMap(curve -> curve.changes().stream())
          .mapToLong(change -> change.value())
          .max()
          .orElseThrow();
    }
  }

  private static Scenario load(String story, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).load(LIBRARY.resolve(story + ".yaml"), List.of(overrides));
  }

  private static Run run(String story, String... overrides) {
    PreparedRun run = load(story, overrides).prepare(PROTOCOLS);
    List<Reported> facts = new ArrayList<>();
    Options options =
        run.options()
            .tracing(entry -> {
              if (entry instanceof Reported reported) {
                facts.add(reported);
              }
            });
    return new Run(run, new Simulation(run.deployment(), run.settings(), options).run(), facts);
  }

  private static Stream<String> stories(String... protocols) throws IOException {
    return LibraryTest.scenarios().stream()
        .filter(file -> Stream.of(protocols).anyMatch(file.getParent()::endsWith))
        .map(file ->
            file.getParent().getFileName()
                + "/"
                + file.getFileName().toString().replace(".yaml", ""));
  }

  static Stream<String> onALog() throws IOException {
    return stories("lock", "coordination", "discovery", "controller", "counter");
  }

  static Stream<String> flawed() throws IOException {
    return Stream.concat(onALog(), stories("redlock", "file-lock"))
        .filter(story -> story.contains("/flaw-"));
  }

  @ParameterizedTest
  @MethodSource("onALog")
  void endsAsItSaysOnEitherLog(String story) {
    for (String log : List.of("raft", "multi-paxos")) {
      Run run = run(story, "system.config.log=" + log);
      assertThat(run.prepared().expectation().metBy(run.result()))
          .as("%s: %s", log, run.result().checks())
          .isTrue();
    }
  }

  @ParameterizedTest
  @MethodSource("flawed")
  void passesWithoutItsFlaw(String story) {
    assertThat(run(story, "system.flaw=none", "expect=pass").result().verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void aPausedHolderIsRefusedAtTheResource() {
    Run run = run("lock/paused-holder");

    assertThat(run.results())
        .containsExactly(
            new Outcome.Failed<>("the resource refused its token"), new LocksService.Raised(1));
    assertThat(run.most("holders")).isEqualTo(2);
  }

  @Test
  void underChaosTwoBelieveThatTheyHoldAndOneIsRefused() {
    Run run = run("lock/under-chaos");

    assertThat(run.most("holders")).isEqualTo(2);
    assertThat(run.of(HolderFenced.class)).isNotEmpty();
  }

  @Test
  void aClientThatReportsAFactCanBeHit() {
    Run run =
        run(
            "lock/calm",
            "faults=[{ on: { fact: Locked, nth: 9 }, for: 2s, pause: { target: reporter } }]");

    assertThat(run.result().faults())
        .singleElement()
        .satisfies(fault ->
            assertThat(fault.nodes())
                .containsExactly(NodeId.of(run.reporters(Locked.class).get(8))));
  }

  @Test
  void theQueueOutlastsTheLeader() {
    Run run = run("lock/leader-dies");

    assertThat(run.reporters(Locked.class)).startsWith("c1", "c2", "c3");
    assertThat(run.of(SessionEnded.class)).isEmpty();
  }

  @Test
  void aLostNoticeComesWithAHeartbeat() {
    Run run = run("coordination/watches-outlast-the-leader");

    assertThat(run.times(Notified.class))
        .singleElement()
        .satisfies(time -> assertThat(time).isBetween(2.5, 3.0));
    assertThat(run.results().getLast())
        .isEqualTo(new TreeResult.Answered(new Response.Found("db2", 1)));
  }

  @Test
  void aLeaderThatIsCutOffStopsByItself() {
    assertThat(run("coordination/election").results())
        .hasExactlyElementsOfTypes(
            TreeResult.Deposed.class, TreeResult.Led.class, TreeResult.Led.class);
  }

  @Test
  void theDeadDoNotCountAtABarrier() {
    assertThat(run("coordination/barrier").times(PassedBarrier.class))
        .hasSize(3)
        .allMatch(time -> time > 4);
  }

  @Test
  void membersGoALeaseAfterTheyFellSilentAndComeBack() {
    assertThat(run("coordination/group-membership").results())
        .endsWith(
            new TreeResult.Group(List.of("c1", "c2", "c3")),
            new TreeResult.Group(List.of("c1")),
            new TreeResult.Group(List.of("c1", "c3")));
  }

  @Test
  void callsFailForALeaseAndATimeToLiveAtMost() {
    assertThat(run("discovery/instance-dies").failures())
        .isNotEmpty()
        .allMatch(time -> time < 3.8 + 1 + 2)
        .anyMatch(time -> time > 3.8 + 2);
  }

  @Test
  void watchesTakeASickInstanceOutSoonerThanCaches() {
    assertThat(run("discovery/sick-instance").failures().getLast()).isLessThan(4.1 + 0.5);
    assertThat(run("discovery/sick-instance", "system.config.watch=false").failures().getLast())
        .isGreaterThan(4.1 + 1.5);
  }

  @Test
  void anAnswerThatWasLongOnItsWayIsNotServed() {
    Run run =
        run(
            "discovery/flaw-d20-cached-for-ever",
            "system.flaw=none",
            "expect=pass",
            "workload.timeout=5s",
            "faults=[{ at: 1s, for: 4s, crash: { target: i1 } }, { on: { fact: SessionBegan, nth: 4, after: 2ms }, for: 3s, pause: { target: c1 } }]");

    assertThat(run.results().getFirst())
        .isInstanceOfSatisfying(
            EndpointsService.Endpoints.class, found -> assertThat(found.instances()).hasSize(2));
    assertThat(run.of(DiscoveryFact.KnownEndpoints.class).getFirst().value())
        .as("the answer that waited")
        .isEqualTo(3);
  }

  @Test
  void aDeposedControllerIsRefusedAndStops() {
    Run run = run("controller/deposed-controller");

    assertThat(run.reporters(Disobeyed.class)).containsExactly("w3");
    assertThat(run.most("controllers")).isEqualTo(2);
  }

  @Test
  void gossipTradesExactnessForAvailability() {
    Run gossip = run("counter/g-counter", "checks=[linearizable, counter]");

    assertThat(gossip.result().violations()).map(Violation::check).containsExactly("linearizable");
    assertThat(gossip.failures().size())
        .isLessThan(run("counter/partition").failures().size() / 10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"swim", "phi"})
  void viewsFollowAPartitionAndAgreeAgainAfterIt(String detector) {
    Run run = run("counter/g-counter", "system.config.detector=" + detector);

    List<String> takenForDown =
        run.facts().stream()
            .filter(each -> each.fact() instanceof GossipFact.MemberDown && each.time() < 7e9)
            .map(each -> each.node() + ">" + ((GossipFact.MemberDown) each.fact()).member())
            .toList();
    assertThat(takenForDown).contains("n1>n3", "n1>n4", "n2>n5", "n3>n1", "n4>n2", "n5>n2");
    assertThat(run.of(GossipFact.MemberUp.class))
        .hasSameSizeAs(run.of(GossipFact.MemberDown.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lock/calm | system.config.lease=200ms | lease must be at least two heartbeats, 500ms",
        "discovery/calm | system.config={ heartbeat: 2s, lease: 1s } | lease must be at least two heartbeats, 4s",
        "discovery/calm | system.config.ttl=1ms | expires before the registry can answer",
        "controller/calm | system.upgrade.log=multi-paxos | an upgrade cannot change 'log' or 'lease'",
        "coordination/calm | system.config.clockError=50% | clockError must be 0% to 30%",
        "coordination/calm | operations=[{ at: 1s, client: c1, watch: { path: /a//b } }] | did you mean '/a/b'",
        "coordination/calm | operations=[{ at: 1s, client: c1, delete: { path: /recipes/locks } }] | which are read-only",
        "counter/g-counter | system.nodes=1 | a gossip-based counter needs at least two servers",
        "counter/pn-counter | system.nodes=129 | at most 128 servers can gossip",
        "counter/calm | system.config.kind=single | a single counter must have one server",
        "redlock/calm | system.config.lease=0s | lease must be at least 10ms"
      })
  void badInputIsRefusedInOneLine(String story, String setting, String message) {
    assertThatThrownBy(() -> load(story, setting))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("\n");
  }
}
