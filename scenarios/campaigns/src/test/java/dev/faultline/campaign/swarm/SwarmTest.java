package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.protocols.paxos.PaxosConfig;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a swarm draws from. */
@Tag("system")
class SwarmTest {
  private static final String FIVE = "system: { protocol: raft, nodes: 5 }\n";

  private static final String QUIET = "system: { protocol: quiet }\n";
  private static final List<String> NONE = List.of();

  private final Swarm swarm = new Swarm(Protocols.installed());

  private List<Scenario> swarmOf(String text) throws IOException {
    return swarmOf(swarm, text);
  }

  private static List<Scenario> swarmOf(Swarm swarm, String text) throws IOException {
    Scenario base = SwarmProperties.load(text);
    return LongStream.rangeClosed(1, 200).mapToObj(seed -> swarm.draw(base, seed)).toList();
  }

  /** Returns the scenarios that the seeds have if they are not targeted. */
  private List<Scenario> untargeted(String text) throws IOException {
    Scenario base = SwarmProperties.load(text);
    return LongStream.rangeClosed(1, 200)
        .mapToObj(seed -> swarm.untargeted().draw(base, seed))
        .toList();
  }

  private static TreeSet<String> kinds(List<Scenario> drawn) {
    TreeSet<String> kinds = new TreeSet<>();
    for (Scenario scenario : drawn) {
      scenario.faults().forEach(fault -> kinds.add(fault.id().replaceFirst("-.*", "")));
    }
    return kinds;
  }

  @Test
  void mostRunsHaveFewOperationsAndSomeHaveMany() throws IOException {
    List<Double> operations =
        untargeted(FIVE + "fuzz: { rate: 500/s, config: { electionTimeout: 150ms..300ms } }\n")
            .stream()
            .map(each -> each.duration().toMillis() * 0.5)
            .toList();

    // At least eight timeouts of 300 ms, and otherwise at most 1 600 operations.
    assertThat(operations).allMatch(count -> count >= 1_200);
    assertThat(operations).filteredOn(count -> count <= 1_600).hasSizeBetween(160, 190);
    assertThat(operations).filteredOn(count -> count >= 3_000).hasSizeBetween(10, 40);
  }

  @Test
  void aRunThatItsSettingsNeedIsNotShortened() throws IOException {
    String busy = FIVE + "duration: 40s\nfuzz: { rate: 500/s, ";

    assertThat(untargeted(busy + "duration: 40s }\n"))
        .extracting(Scenario::duration)
        .containsOnly(Duration.ofSeconds(40));
    assertThat(untargeted(busy + "keep: [checks] }\n"))
        .allMatch(each -> each.duration().toSeconds() >= 6);
    assertThat(untargeted(busy + "timeout: 5s }\n"))
        .allMatch(each -> each.duration().toSeconds() >= 6);
    assertThat(untargeted(busy + "config: { electionTimeout: 10s..20s } }\n"))
        .allMatch(each -> each.duration().toSeconds() >= 6);
    assertThat(untargeted(busy + "keep: [faults] }\n"))
        .extracting(Scenario::duration)
        .containsOnly(Duration.ofSeconds(40));
  }

  @Test
  void aRunWithFewOperationsIsNotLengthened() throws IOException {
    List<Scenario> unlimited = untargeted(FIVE + "fuzz: { rate: 1/s, keep: [checks] }\n");

    assertThat(untargeted(FIVE + "fuzz: { rate: 1/s }\n"))
        .zipSatisfy(
            unlimited,
            (limited, drawn) ->
                assertThat(limited.duration()).isLessThanOrEqualTo(drawn.duration()));
  }

  /** Nobody can be cut off from it. */
  @Test
  void aServerMayBeAlone() throws IOException {
    String alone = "system: { protocol: raft, nodes: 1 }\nfuzz: { keep: [system, workload] }\n";
    List<Scenario> drawn = untargeted(alone);
    assertThat(kinds(drawn)).contains("crash", "partition");
    // Nobody asks it anything, either.
    assertThat(drawn).noneMatch(each -> each.checks().contains(new Check.Linearizable()));
  }

  @Test
  void allThatIsToleratedComesUpAndNothingElse() throws IOException {
    TreeSet<String> tolerated = new TreeSet<>(Glossary.faults().keySet());
    // These need containers, which Raft does not run.
    List.of("drain", "errors", "rollout").forEach(tolerated::remove);
    // These need the sockets and threads of programs.
    List.of("reset", "stall").forEach(tolerated::remove);
    tolerated.remove("traitor");
    // Campaigns keep these where a scenario states them, but never draw them.
    List.of("addPartitions", "partitionNemesis").forEach(tolerated::remove);
    assertThat(kinds(swarmOf(FIVE))).isEqualTo(tolerated);
  }

  /** The kept fault may leave a system that cannot lose one of its disks. */
  @Test
  void noDiskIsLostWhereMembersAreRemoved() throws IOException {
    String removing = "faults:\n  - { at: 5s, for: 1s, remove: { target: { random: 1 } } }\n";
    String kept = FIVE + removing + "fuzz: { keep: [faults] }\n";
    assertThat(kinds(swarmOf(kept))).contains("crash").doesNotContain("wipe");
  }

  @Test
  void someSeedsAreCalmAndSomeHaveManyKindsOfFault() throws IOException {
    List<Integer> kinds =
        untargeted(FIVE).stream().map(each -> kinds(List.of(each)).size()).toList();
    assertThat(kinds).contains(0).anyMatch(count -> count >= 6);
  }

  @Test
  void mostlySmallAndSometimesASingleServer() throws IOException {
    List<Integer> nodes =
        untargeted(FIVE).stream().map(each -> each.system().nodes().size()).sorted().toList();
    assertThat(nodes.getFirst()).isEqualTo(1);
    assertThat(nodes.get(nodes.size() / 2)).isEqualTo(3);
    assertThat(nodes.getLast()).isEqualTo(7);
  }

  @Test
  void settingsAreAsPeopleHaveThemOrAllSafeguardsAreOnOrAnythingGoes() throws IOException {
    List<String> switches =
        untargeted(FIVE).stream()
            .map(each -> (RaftConfig) each.system().config())
            .map(config -> config.preVote() + " " + config.checkQuorum() + " " + config.sessions())
            .toList();
    assertThat(Collections.frequency(switches, "false false 0")).isGreaterThan(60);
    assertThat(switches).filteredOn(each -> each.startsWith("true true")).hasSizeGreaterThan(40);
    assertThat(switches).filteredOn(each -> each.startsWith("true false")).hasSizeGreaterThan(5);
  }

  @Test
  void serversDifferWhileTheyAreUpgraded() throws IOException {
    List<Scenario> upgrading =
        untargeted(FIVE).stream().filter(each -> kinds(List.of(each)).contains("upgrade")).toList();
    assertThat(upgrading)
        .hasSizeGreaterThan(5)
        .allSatisfy(each ->
            assertThat(each.system().upgrade())
                .isPresent()
                .get()
                .isNotEqualTo(each.system().config()));
  }

  @Test
  void serversAreQuickEnoughForClientsThatAskAgainSoon() throws IOException {
    List<Double> shares = new ArrayList<>();
    for (Scenario drawn :
        untargeted(
            """
            system:
              { protocol: raft, nodes: 3, config: { electionTimeout: 1s..1200ms, clientRetry: 50ms } }
            """)) {
      if (drawn.system().serviceTime().orElse(null) instanceof Distribution.Constant service) {
        Duration retry = ((RaftConfig) drawn.system().config()).clientRetry();
        shares.add((double) service.value().toNanos() / retry.toNanos());
      }
    }
    assertThat(shares).hasSizeGreaterThan(20).allMatch(share -> share < 0.07);
  }

  /** A leader whose clock is slow believes for the longest time that it leads. */
  @Test
  void whoReliesOnClocksGetsThoseThatAreJustGoodEnough() throws IOException {
    List<Scenario> wrong =
        swarmOf(FIVE).stream()
            .filter(
                each -> each.faults().stream().anyMatch(fault -> fault.id().equals("clock-slow")))
            .toList();
    assertThat(wrong).hasSizeGreaterThan(10);
    for (Scenario drawn : wrong) {
      RaftConfig config = (RaftConfig) drawn.system().config();
      assertThat(config.reads()).isEqualTo(ReadMode.LEASE);
      Drift error = config.clockError();
      assertThat(drawn.faults())
          .extracting(Fault::effect)
          .filteredOn(Effect.ClockDrift.class::isInstance)
          .extracting(effect -> ((Effect.ClockDrift) effect).drift())
          .contains(new Drift(-error.partsPerBillion()));
      assertThat(FaultBudgetCheck.permits(drawn, Protocols.installed())).isTrue();
    }
  }

  @Test
  void onlyListedKindsOfFault() throws IOException {
    assertThat(kinds(swarmOf(FIVE + "fuzz: { faults: [crash, pause] }\n")))
        .containsExactly("crash", "pause");
    assertThat(kinds(swarmOf(FIVE + "fuzz: { faults: [] }\n"))).isEmpty();
  }

  @Test
  void notesAListedValueThatFitsNoSeed() throws IOException {
    String listed = FIVE + "fuzz: { config: { heartbeat: { oneOf: [10ms, 1h] } } }\n";
    String fitsOtherSettings =
        FIVE + "fuzz: { config: { heartbeat: 400ms, electionTimeout: { oneOf: [1s..2s] } } }\n";

    assertThat(swarm.neverDrawn(SwarmProperties.load(listed)))
        .singleElement()
        .asString()
        .startsWith("fuzz.config.heartbeat has a value that raft rejects");
    assertThat(swarm.neverDrawn(SwarmProperties.load(fitsOtherSettings))).isEmpty();
  }

  @Test
  void tellsWhatIsListedAndNeverDrawn() throws IOException {
    assertThat(swarm.neverDrawn(SwarmProperties.load(FIVE))).isEmpty();
    assertThat(
            swarm.neverDrawn(SwarmProperties.load(FIVE + "fuzz: { faults: [crash, upgrade] }\n")))
        .containsExactly(
            "no upgrade is drawn: this fault needs system.upgrade, the configuration to upgrade to");
  }

  @Test
  void decisionsGoOnToTheEndOfTheRun() throws IOException {
    List<Long> fresh = new ArrayList<>();
    for (Scenario scenario : untargeted("system: { protocol: paxos }\n")) {
      WorkloadSettings workload = scenario.workload().orElseThrow();
      double operations = scenario.duration().toNanos() / workload.rate().orElseThrow().meanNanos();
      fresh.add(Math.round(100 * workload.keys().count() / operations));
    }
    assertThat(fresh).allMatch(percent -> percent >= 15).anyMatch(percent -> percent >= 300);
    assertThat(fresh).as("keys of shortened runs").allMatch(percent -> percent <= 400);
  }

  @Test
  void quorumsOfEveryShapeAndServersInEveryRole() throws IOException {
    List<PaxosConfig> configs =
        untargeted("system: { protocol: paxos, nodes: 4 }\n").stream()
            .map(each -> (PaxosConfig) each.system().config())
            .toList();
    assertThat(configs.stream().<Class<?>>map(each -> each.quorum().getClass()).toList())
        .contains(Quorum.class.getPermittedSubclasses());
    assertThat(configs)
        .anyMatch(each -> each.proposers().size() == 1)
        .anyMatch(each -> each.acceptors().size() > 1)
        .anyMatch(each -> each.learners().size() > 1 && each.proposers().isEmpty());
  }

  @Test
  void ordersAreForSystemsThatTakeThem() throws IOException {
    String text = "system: { protocol: paxos }\n";
    List<Scenario> drawn = swarmOf(text);
    assertThat(drawn).allMatch(each -> each.system().spares().isEmpty());
    assertThat(drawn)
        .flatExtracting(Scenario::faults)
        .extracting(Fault::effect)
        .doesNotHaveAnyElementsOfTypes(Effect.Order.class);
    assertThat(swarm.neverDrawn(SwarmProperties.load(text + "fuzz: { faults: [add] }\n")))
        .containsExactly("no add is drawn: paxos supports no admin commands");
    assertThat(swarmOf(FIVE)).anyMatch(each -> each.system().spares().size() > 1);
  }

  @Test
  void whoIsRemovedIsToldToComeBack() throws IOException {
    for (Scenario drawn : untargeted(FIVE + "fuzz: { faults: [remove] }\n")) {
      assertThat(ordered(drawn, AdminRequest.Add.class))
          .isEqualTo(ordered(drawn, AdminRequest.Remove.class));
    }
  }

  /** Whom orders of a kind name, in the order of the scenario. */
  private static List<Target> ordered(Scenario scenario, Class<? extends AdminRequest> kind) {
    return scenario.faults().stream()
        .map(fault -> (Effect.Order) fault.effect())
        .filter(order -> kind.isInstance(order.ask()))
        .map(Effect.Order::target)
        .toList();
  }

  @Test
  void whereACoreIsEnoughHalfOfTheSeedsHealNoMoreAndChangeNoMembers() throws IOException {
    String settings = "preVote: { oneOf: [true] }, checkQuorum: { oneOf: [true] }";
    List<Scenario> cores =
        swarmOf(FIVE + "fuzz: { config: { " + settings + " } }\n").stream()
            .filter(each -> each.recovery() == HealingPolicy.CORE)
            .toList();
    assertThat(cores).hasSizeBetween(40, 160);
    assertThat(kinds(cores))
        .contains("partition", "transfer")
        .doesNotContain("add", "remove", "replace", "members");
    assertThat(swarmOf(FIVE + "fuzz: { config: { preVote: { oneOf: [false] } } }\n"))
        .allMatch(each -> each.recovery() == HealingPolicy.ALL);
  }

  @Test
  void rangesAndSetsAreKept() throws IOException {
    List<Scenario> drawn =
        swarmOf(
            FIVE
                + "fuzz: { nodes: { between: [3, 7] }, loss: { between: [1%, 5%] }, duration: {"
                + " oneOf: [1s, 2s] }, config: { entriesPerAppend: { oneOf: [1, 64] } } }\n");
    assertThat(drawn).allMatch(each -> each.system().nodes().size() >= 3);
    assertThat(drawn).extracting(each -> each.system().nodes().size()).contains(3, 4, 5, 6, 7);
    assertThat(drawn).allMatch(each -> each.network().loss().value() >= 0.01);
    assertThat(drawn).allMatch(each -> each.network().loss().value() <= 0.05);
    assertThat(new TreeSet<>(drawn.stream().map(Scenario::duration).toList()))
        .containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(2));
    assertThat(new TreeSet<>(drawn.stream().map(SwarmTest::entriesPerAppend).toList()))
        .containsExactly(1, 64);
  }

  private static int entriesPerAppend(Scenario scenario) {
    return ((RaftConfig) scenario.system().config()).entriesPerAppend();
  }

  @Test
  void keptSectionsStayAndTheRestIsDrawn() throws IOException {
    String text =
        FIVE
            + "duration: 4s\n"
            + "workload: { clients: 3 }\n"
            + "network: { loss: 7% }\n"
            + "clocks: { drift: 1234ppm }\n"
            + "faults: [{ id: mine, at: 3s, for: 1s, crash: { target: n5 } }]\n"
            + "checks: [linearizable, { availability: { atLeast: 5% } }]\n";
    Scenario base = SwarmProperties.load(text);
    for (Scenario drawn : swarmOf(text + "fuzz: { keep: [network, faults, checks] }\n")) {
      assertThat(drawn.network()).isEqualTo(base.network());
      assertThat(drawn.checks()).isEqualTo(base.checks());
      assertThat(drawn.faults()).containsAll(base.faults());
      assertThat(drawn.system().nodes()).isEqualTo(base.system().nodes());
      assertThat(drawn.workload().orElseThrow().clients()).isEqualTo(3);
      assertThat(drawn.duration()).isEqualTo(base.duration());
    }
    assertThat(swarmOf(text)).extracting(Scenario::clocks).doesNotContain(base.clocks());
  }

  @Test
  void faultsAndLimitsThatBelongToOneStoryAreNotDrawnInto() throws IOException {
    List<Scenario> drawn =
        swarmOf(
            FIVE
                + "faults: [{ id: mine, at: 3s, for: 1s, crash: { target: n5 } }]\n"
                + "checks: [{ messagesPerOperation: \"< 5\" }]\nexpect: violation\n");
    assertThat(drawn)
        .allMatch(each -> each.faults().stream().map(Fault::id).noneMatch("mine"::equals));
    assertThat(drawn)
        .allMatch(each ->
            each.checks().equals(List.of(new Check.Linearizable(), new Check.Rules("raft"))));
  }

  @Test
  void aProtocolThatOffersNothingHasNoClients() {
    Protocols protocols = Protocols.of(List.of(new WithoutServices()));
    ScenarioLoader loader = new ScenarioLoader(protocols);
    Scenario base = loader.parse(QUIET, "quiet", NONE);

    Scenario drawn = new Swarm(protocols).draw(base, 1);

    assertThat(loader.parse(new ScenarioWriter(protocols).print(drawn, Optional.empty()), "", NONE))
        .isEqualTo(drawn);
    assertThatThrownBy(() -> loader.parse(QUIET + "workload: { clients: 2 }\n", "quiet", NONE))
        .isInstanceOf(ScenarioException.class)
        .hasMessageEndingWith("quiet has no client operations");
    assertThat(drawn.workload()).isEmpty();
    assertThat(drawn.checks()).containsExactly(new Check.Rules("quiet"));
    assertThat(new SeedRunner(protocols).run(drawn).result().violations()).isEmpty();
  }

  @Test
  void beyondTheBudgetServersStopForGoodAndOnlySafetyIsJudged() throws IOException {
    List<Scenario> drawn = swarmOf(swarm.beyondBudget(), FIVE);
    assertThat(drawn).allMatch(each -> each.recovery() == HealingPolicy.NONE);
    assertThat(drawn).anyMatch(each -> !FaultBudgetCheck.permits(each, Protocols.installed()));
  }

  /** The probe, without anything for clients. */
  private static final class WithoutServices implements Protocol<ProbeProtocol.Config> {
    private final ProbeProtocol probe = new ProbeProtocol();

    @Override
    public String name() {
      return "quiet";
    }

    @Override
    public String about() {
      return "Offers nothing.";
    }

    @Override
    public ProbeProtocol.Config defaults() {
      return probe.defaults();
    }

    @Override
    public List<String> services() {
      return List.of();
    }

    @Override
    public Deployment<?> deploy(
        ProbeProtocol.Config config, List<NodeId> nodes, Optional<String> flaw) {
      return probe.deploy(config, nodes, flaw);
    }
  }

  @Test
  void aDrawnOpenLoopHasNoPacing() throws IOException {
    assertThat(untargeted(FIVE + "workload: { clients: 3 }\npacing: { rate: 2/s }\n"))
        .filteredOn(drawn -> !drawn.workload().orElseThrow().isClosedLoop())
        .isNotEmpty()
        .allSatisfy(drawn -> assertThat(drawn.extensions().values()).isEmpty());
  }
}
