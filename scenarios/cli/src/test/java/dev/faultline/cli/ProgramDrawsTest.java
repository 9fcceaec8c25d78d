package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.LeaderTargetFinder;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.fault.ThreadStall;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
@Tag("system")
class ProgramDrawsTest {

  private static final Protocols PROTOCOLS = Protocols.installed();

  private static Scenario load(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "store.yaml", List.of(overrides));
  }

  private static List<Scenario> drawn(String... overrides) {
    Scenario base =
        load(
            ProgramShell.SCENARIO,
            Stream.concat(
                    Stream.of("system.config.classpath=['" + ProgramShell.CLASSES + "']"),
                    Stream.of(overrides))
                .toArray(String[]::new));
    return LongStream.range(0, 60).mapToObj(seed -> new Swarm(PROTOCOLS).draw(base, seed)).toList();
  }

  private static List<Effect> effects(List<Scenario> scenarios) {
    return scenarios.stream()
        .flatMap(scenario -> scenario.faults().stream())
        .map(Fault::effect)
        .toList();
  }

  @Test
  void seedsAreCheapAndKeepWhatOnlyTheUserKnows() {
    assertThat(
            drawn(
                "duration=1h",
                "workload.rate=5000/s",
                "workload.clients=50",
                "skipChecks=[linearizable]"))
        .allSatisfy(scenario -> {
          WorkloadSettings load = scenario.workload().orElseThrow();
          assertThat(scenario.duration()).isLessThan(Duration.ofSeconds(100));
          assertThat(load.rate().orElseThrow().perSecond()).isLessThanOrEqualTo(200);
          assertThat(load.clients()).isEqualTo(3);
          assertThat(load.mix()).containsOnlyKeys("get", "put");
          assertThat(scenario.system().nodes()).hasSize(2);
          assertThat(scenario.checks()).containsExactly(new Check.Rules("program"));
        });
  }

  @Test
  void onlyAFewSeedsAreLongOrHeavyAndNoneIsBoth() {
    List<Scenario> all = drawn("workload.rate=5000/s");
    Predicate<Scenario> isLong = scenario -> scenario.duration().toSeconds() > 35;
    Predicate<Scenario> isHeavy =
        scenario -> scenario.workload().orElseThrow().rate().orElseThrow().perSecond() > 40;

    assertThat(all).filteredOn(isLong).hasSizeBetween(1, 20);
    assertThat(all).filteredOn(isHeavy).hasSizeBetween(1, 12).noneMatch(isLong);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "seed=1",
        "fuzz={duration: 100ms, faults: any, nodes: 3}",
        "system.config.roles={a: {nodes: [n1]}}",
        "system.nodes=5",
        "system.config.facts={leader: x}",
        "workload.mix={get: 33.3%, put: 33.3%, append: 33.4%}"
      })
  void everySeedIsAValidFile(String override) {
    assertThat(drawn(override))
        .allSatisfy(scenario ->
            assertThat(load(new ScenarioWriter(PROTOCOLS).printBriefly(scenario)))
                .isEqualTo(scenario));
  }

  @Test
  void onlyUnstatedSettingsVary() {
    List<ProgramConfig> configs =
        drawn("system.config.partialReads=1%").stream()
            .map(scenario -> (ProgramConfig) scenario.system().config())
            .toList();

    assertThat(configs).extracting(ProgramConfig::partialReads).containsOnly(new Share(0.01));
    assertThat(configs.stream().map(ProgramConfig::preemption).distinct()).hasSizeGreaterThan(2);
    assertThat(configs).anyMatch(config -> config.preemptionDelay().isPositive());
  }

  @Test
  void someSeedsLetRequestsOvertakeADelayedThread() {
    assertThat(drawn())
        .filteredOn(scenario -> scenario.network().latency().equals(scenario.disk().sync()))
        .hasSizeBetween(3, 24)
        .allSatisfy(scenario -> {
          assertThat(scenario.workload().orElseThrow().arrivals()).isPresent();
          Duration delay = ((ProgramConfig) scenario.system().config()).preemptionDelay();
          assertThat(List.of(scenario.network().latency(), scenario.disk().sync()))
              .containsOnly(new Distribution.Exponential(delay.dividedBy(10)));
        });
  }

  @Test
  void onlyAnUnstatedEnvironmentVaries() {
    assertThat(drawn()).anyMatch(scenario -> scenario.disk().damage().equals(new Share(1)));
    assertThat(drawn("network.latency=7ms", "disk={sync: 7ms, damage: 0%}"))
        .allSatisfy(scenario -> {
          assertThat(scenario.disk().damage()).isEqualTo(Share.NONE);

          assertThat(List.of(scenario.network().latency(), scenario.disk().sync()))
              .containsOnly(new Distribution.Constant(Duration.ofMillis(7)));
        });
  }

  @Test
  void operationsOverlapInSomeSeedsEvenIfTheLatencyIsStated() {
    assertThat(drawn("network.latency=7ms"))
        .filteredOn(scenario -> scenario.workload().orElseThrow().arrivals().isPresent())
        .hasSizeBetween(10, 35);
  }

  @Test
  void someSeedsAppendInsteadOfOverwritingOrFavourOneOperation() {
    assertThat(drawn("workload.mix={get: 50%, put: 30%, append: 20%}"))
        .map(scenario -> scenario.workload().orElseThrow().mix())
        .contains(
            Map.of("get", new Share(0.5), "put", new Share(0.3), "append", new Share(0.2)),
            Map.of("get", new Share(0.5), "append", new Share(0.5)))
        .anyMatch(mix -> new Share(0.8).equals(mix.get("get")))
        .noneMatch(mix -> mix.containsKey("cas"));
  }

  @Test
  void someSeedsRestartAllServersAfterTheirOtherFaults() {
    assertThat(drawn("fuzz={faults: [kill, stall], duration: 25s}"))
        .filteredOn(scenario ->
            scenario.faults().getLast() instanceof Fault.Once(FaultAction last)
                && last.effect().equals(new Effect.Kill(new Target.All()))
                && start(last).toSeconds() >= 20)
        .hasSizeGreaterThan(4);
  }

  private static Duration start(FaultAction action) {
    return ((StartCondition.At) action.start()).time();
  }

  @Test
  void someSeedsCrashTheOnlyServerThatTwoQuorumsHaveInCommon() {
    assertThat(drawn("system.nodes=5", "fuzz.faults=[partition, crash]"))
        .anyMatch(scenario -> {
          List<Fault> faults = scenario.faults();
          return faults.size() > 2
              && faults.get(0) instanceof Fault.Once(FaultAction first)
              && faults.get(1) instanceof Fault.Once(FaultAction second)
              && faults.get(2) instanceof Fault.Repeated(FaultRule crash)
              && start(second)
                      .minus(start(first))
                      .minus(first.duration().orElseThrow())
                      .abs()
                      .toMillis()
                  <= 1
              && Stream.of(first.effect().named(), second.effect().named(), crash.effect().named())
                      .flatMap(List::stream)
                      .distinct()
                      .count()
                  == 5;
        });
  }

  @Test
  void newLeadersAreCutOffUnlessDowntimeIsLimited() {
    Predicate<Fault> cutsOffNewLeader =
        fault ->
            fault.effect().equals(new Effect.Partition(new Cut.Isolate(new Target.Reporter())))
                && fault instanceof Fault.Repeated(FaultRule rule)
                && ((FaultRule.Each) rule.schedule()).trigger()
                    instanceof FaultRule.EventOccurred on
                && on.event().name().equals("BecameLeader");
    String leaders = "system.config.facts={leader: x}";

    assertThat(drawn(leaders)).flatMap(Scenario::faults).anyMatch(cutsOffNewLeader);
    assertThat(drawn(leaders, "system.config.maxDown=1"))
        .flatMap(Scenario::faults)
        .noneMatch(cutsOffNewLeader);
  }

  @Test
  void theResponsesToOneClientAreHeldBack() {
    assertThat(effects(drawn()))
        .anyMatch(effect ->
            effect instanceof Effect.Clog clog
                && clog.from().listed().size() == 2
                && clog.to().equals(LinkEnd.of(NodeId.of("c1"))));
  }

  @Test
  void aCrashFollowsAKillWhileTheNextWriteStalls() {
    assertThat(effects(drawn("fuzz.faults=[kill, crash, stall]")))
        .containsSequence(
            new Effect.Kill(new Target.Reporter()),
            new Effect.Crash(new Target.Named(List.of(NodeId.of("n1"))), false),
            new ThreadStall(new Target.Reporter()));
  }

  @Test
  void aStatedSyncTimeStillAllowsTornWrites() {
    assertThat(drawn("disk.sync=7ms"))
        .allMatch(scenario ->
            scenario.disk().sync().equals(new Distribution.Constant(Duration.ofMillis(7))))
        .anyMatch(scenario -> scenario.disk().damage().equals(new Share(1)));
    assertThat(drawn("disk.damage=0%")).allMatch(scenario -> scenario.disk().damage().isNone());
  }

  @Test
  void someCrashesInAStallOutlastTheTimeout() {
    List<Duration> downtimes = new ArrayList<>();
    for (Scenario scenario : drawn("workload.timeout=6s", "fuzz.faults=[crash, stall]")) {
      for (int i = 1; i < scenario.faults().size(); i++) {
        if (scenario.faults().get(i - 1) instanceof Fault.Once(FaultAction crash)
            && scenario.faults().get(i).effect().kind() == FaultKind.STALL) {
          Duration down = crash.duration().orElseThrow();
          downtimes.add(down);
          assertThat(((StartCondition.At) crash.start()).time().plus(down))
              .isLessThan(scenario.duration());
        }
      }
    }

    assertThat(downtimes)
        .anyMatch(down -> down.toSeconds() >= 6)
        .anyMatch(down -> down.toSeconds() < 6);
  }

  @Test
  void crashesFollowDiskErrors() {
    Target reporter = new Target.Reporter();
    Effect crash = new Effect.Crash(new Target.All(), false);

    assertThat(effects(drawn("fuzz.faults=[disk, crash]")))
        .containsSequence(new Effect.FullDisk(reporter), crash)
        .containsSequence(new Effect.FailSyncs(reporter), crash);
  }

  @Test
  void faultsSuitPrograms() {
    assertThat(effects(drawn()))
        .noneMatch(LeaderTargetFinder::areIn)
        .extracting(each -> each.kind().word())
        .containsOnly(
            "crash",
            "kill",
            "stop",
            "partition",
            "clog",
            "pause",
            "disk",
            "reset",
            "network",
            "stall");
    assertThat(effects(drawn("system.config.facts={leader: x}")))
        .anyMatch(LeaderTargetFinder::areIn);
    assertThat(effects(drawn("fuzz.faults=[clock]")))
        .extracting(each -> each.kind().word())
        .containsOnly("clock");
  }

  @Test
  void onlyADatagramTriggersLossDuplicationAndReordering() {
    List<Fault> noisy =
        drawn().stream()
            .flatMap(scenario -> scenario.faults().stream())
            .filter(fault -> fault.effect().kind() == FaultKind.NETWORK)
            .toList();

    assertThat(noisy)
        .map(fault -> ((FaultRule.Each) ((Fault.Repeated) fault).rule().schedule()).trigger())
        .map(trigger -> ((FaultRule.EventOccurred) trigger).event().name())
        .containsOnly("sent Datagram");
    assertThat(noisy)
        .map(fault -> ((Fault.Repeated) fault).rule().schedule().from())
        .allMatch(from -> from.compareTo(ProgramConfig.DEFAULT.startsWithin()) >= 0);
    assertThat(noisy)
        .map(fault -> (Effect.Noise) fault.effect())
        .anyMatch(noise -> noise.loss().isPresent())
        .anyMatch(noise -> noise.duplicate().isPresent())
        .anyMatch(noise -> noise.latency().isPresent());
  }

  @Test
  void restartsOfDifferentServersDoNotOverlapUnderMaxDown() {
    for (Scenario scenario : drawn("system.config.maxDown=1", "fuzz.faults=[crash, kill]")) {
      List<FaultRule> rules =
          scenario.faults().stream()
              .flatMap(fault ->
                  fault instanceof Fault.Repeated(FaultRule rule) ? Stream.of(rule) : Stream.of())
              .toList();
      for (FaultRule one : rules) {
        Duration end =
            one.schedule().until().orElseThrow().plus(one.duration().orElseThrow().max());
        assertThat(rules)
            .filteredOn(other -> !server(other).equals(server(one)))
            .map(other -> other.schedule().from())
            .noneMatch(
                from -> from.compareTo(one.schedule().from()) >= 0 && from.compareTo(end) < 0);
      }
    }
  }

  private static Optional<NodeId> server(FaultRule rule) {
    return ((FaultRule.Each) rule.schedule()).trigger().node();
  }

  @Test
  void faultsStayWithinMaxDown() {
    assertThat(effects(drawn("system.config.maxDown=0")))
        .isNotEmpty()
        .noneMatch(effect -> FaultDescriptors.of(effect).stops(effect));
    assertThat(
            drawn(
                "system.config.maxDown=1", "fuzz.faults=[stop]", "system.config.startsWithin=20s"))
        .allSatisfy(scenario -> {
          Duration free = Duration.ofSeconds(20);
          for (Fault fault : scenario.faults()) {
            FaultAction action = ((Fault.Once) fault).action();
            Duration start = ((StartCondition.At) action.start()).time();
            assertThat(start).isGreaterThanOrEqualTo(free);
            assertThat(action.effect().aim().orElseThrow())
                .isNotIn(new Target.All(), new Target.Majority());
            free = start.plus(action.duration().orElseThrow());
          }
        });
  }
}
