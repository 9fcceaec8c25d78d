package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.testkit.GroupedServersTestProtocol;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a swarm draws for a system that relies on more than enough servers. */
@Tag("system")
class RelianceInSwarmsTest {
  private static final TimingAssumption NONE = TimingAssumption.NONE;
  private static final Duration BOUND = Duration.ofMillis(20);

  private static Protocols relyingOn(TimingAssumption everywhere, TimingAssumption participants) {
    return Protocols.of(List.of(new GroupedServersTestProtocol(everywhere, participants)));
  }

  private static Scenario load(Protocols protocols, String text) {
    return new ScenarioLoader(protocols).parse(text, "scenario.yaml", List.of());
  }

  private static List<Scenario> drawn(Swarm swarm, Protocols protocols) {
    Scenario base =
        load(
            protocols,
            "system: { protocol: grouped }\nfuzz: { nodes: 4, config: { behaviour: sound } }\n");
    return LongStream.rangeClosed(1, 300).mapToObj(seed -> swarm.draw(base, seed)).toList();
  }

  /** All of them keep what the system relies on, when servers stop for good too. */
  private static List<Scenario> drawn(TimingAssumption everywhere, TimingAssumption participants) {
    Protocols protocols = relyingOn(everywhere, participants);
    List<Scenario> drawn = drawn(new Swarm(protocols), protocols);
    assertThat(drawn).allMatch(scenario -> FaultBudgetCheck.permits(scenario, protocols));
    return drawn;
  }

  private static List<Effect> effects(List<Scenario> scenarios) {
    return scenarios.stream()
        .flatMap(scenario -> scenario.faults().stream())
        .map(Fault::effect)
        .toList();
  }

  private static boolean touchesMessages(Effect effect) {
    return effect instanceof Effect.Partition
        || effect instanceof Effect.Clog
        || effect instanceof Effect.Noise
        || effect instanceof Effect.MessageFault;
  }

  @Test
  @DisplayName("where messages are prompt, the network alone delays them, often as long as it may")
  void promptMessages() {
    List<Scenario> drawn = drawn(NONE.messagesWithin(BOUND), NONE);
    assertThat(effects(drawn))
        .noneMatch(RelianceInSwarmsTest::touchesMessages)
        .anyMatch(Effect.Crash.class::isInstance)
        .anyMatch(Effect.Slow.class::isInstance);
    Distribution slowest = new Distribution.Uniform(new DurationRange(Duration.ZERO, BOUND));
    assertThat(drawn)
        .filteredOn(scenario -> scenario.network().latency().equals(slowest))
        .hasSizeBetween(150, 299);
  }

  @Test
  @DisplayName("in the runs every message is handled in time, whatever else goes wrong")
  void runs() {
    TimingAssumption both = NONE.messagesWithin(BOUND).pausesWithin(BOUND);
    Protocols protocols = relyingOn(both, NONE);
    for (Scenario scenario : drawn(new Swarm(protocols), protocols).subList(0, 100)) {
      PreparedRun run = scenario.prepare(protocols);
      Options watching = run.watching(Options.DEFAULT.tracing(new Stopwatch()));
      new Simulation(run.deployment(), run.settings(), watching).run();
    }
  }

  /** A message may take the whole bound and then wait for a whole pause; only crashes lose it. */
  private static final class Stopwatch implements Consumer<TraceEntry> {
    private final Map<Long, Long> times = new HashMap<>();

    @Override
    public void accept(TraceEntry entry) {
      if (entry instanceof TraceEntry.Lost lost) {
        assertThat(lost.why()).isIn("down", "disconnected", "refused");
      }
      if (entry instanceof TraceEntry.Handled handled) {
        times.put(handled.id(), handled.time());
        if (handled.kind() == EventKind.MESSAGE) {
          assertThat(handled.time() - times.get(handled.cause()))
              .isLessThanOrEqualTo(BOUND.multipliedBy(2).toNanos());
        }
      }
    }
  }

  @Test
  @DisplayName("a latency that the scenario names stays, as long as it is short enough")
  void namedLatency() {
    Protocols protocols = relyingOn(NONE.messagesWithin(BOUND), NONE);
    Scenario base =
        load(
            protocols,
            "system: { protocol: grouped }\nfuzz: { latency: 100us, config: { behaviour: sound } }\n");
    Swarm swarm = new Swarm(protocols);
    assertThat(LongStream.rangeClosed(1, 100).mapToObj(seed -> swarm.draw(base, seed)))
        .allMatch(scenario -> scenario.network().latency().longest().compareTo(BOUND) < 0);
  }

  @Test
  @DisplayName("without partitions messages may still be late and lost")
  void connected() {
    assertThat(effects(drawn(NONE.withoutPartitions(), NONE)))
        .noneMatch(Effect.Partition.class::isInstance)
        .anyMatch(Effect.Clog.class::isInstance)
        .anyMatch(Effect.MessageFault.class::isInstance);
  }

  @Test
  @DisplayName(
      "where pauses are short, one fault pauses at a time, and nothing else holds servers up")
  void shortPauses() {
    List<Scenario> drawn = drawn(NONE.pausesWithin(BOUND), NONE);
    assertThat(effects(drawn))
        .noneMatch(Effect.Slow.class::isInstance)
        .noneMatch(Effect.SlowDisk.class::isInstance)
        .anyMatch(Effect.Pause.class::isInstance)
        .anyMatch(Effect.Partition.class::isInstance);
    assertThat(drawn)
        .allSatisfy(scenario -> {
          assertThat(scenario.system().serviceTime()).isEmpty();
          assertThat(scenario.disk().sync().longest()).isLessThan(BOUND.dividedBy(4));
          assertThat(scenario.faults())
              .filteredOn(fault -> fault.effect() instanceof Effect.Pause)
              .hasSizeLessThan(2)
              .allMatch(RelianceInSwarmsTest::isOverBeforeTheNext);
        });
  }

  private static boolean isOverBeforeTheNext(Fault fault) {
    FaultRule rule = ((Fault.Repeated) fault).rule();
    return !(rule.schedule() instanceof FaultRule.Every every)
        || rule.duration().orElseThrow().max().compareTo(every.period()) < 0;
  }

  @Test
  @DisplayName("wall clocks that do not jump may still drift")
  void steadyClocks() {
    assertThat(effects(drawn(NONE.withoutClockJumps(), NONE)))
        .noneMatch(Effect.ClockJump.class::isInstance)
        .anyMatch(Effect.ClockDrift.class::isInstance);
  }

  @Test
  @DisplayName("what a group relies on holds for its servers; others may be paused for long")
  void ofAGroup() {
    assertThat(effects(drawn(NONE, NONE.messagesWithin(BOUND).pausesWithin(BOUND))))
        .anyMatch(Effect.Pause.class::isInstance)
        .anyMatch(RelianceInSwarmsTest::touchesMessages);
  }

  @Test
  @DisplayName("beyond the budget more servers stop, and every promise about safety stays judged")
  void beyondTheBudget() {
    Protocols protocols = relyingOn(NONE.messagesWithin(BOUND), NONE);
    assertThat(effects(drawn(new Swarm(protocols).beyondBudget(), protocols)))
        .noneMatch(RelianceInSwarmsTest::touchesMessages);
  }

  @Test
  @DisplayName("who asks for faults that are never drawn is told")
  void neverDrawn() {
    Protocols protocols = relyingOn(NONE.messagesWithin(BOUND).pausesWithin(BOUND), NONE);
    Scenario base =
        load(
            protocols,
            "system: { protocol: grouped }\nfuzz: { faults: [partition, drop, slow, crash] }\n");
    assertThat(new Swarm(protocols).neverDrawn(base))
        .containsExactly(
            "no partition is drawn: grouped tolerates none",
            "no slow is drawn: grouped tolerates none",
            "no drop is drawn: grouped tolerates none");
  }
}
