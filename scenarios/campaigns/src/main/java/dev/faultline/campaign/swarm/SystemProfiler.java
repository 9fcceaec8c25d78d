package dev.faultline.campaign.swarm;

import dev.faultline.disk.DiskSettings;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Options;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Learns how a system behaves from a profiling run: under a light load on a fast network, each
 * server fails in turn. The run has no flaw, so that generated scenarios never depend on one.
 */
final class SystemProfiler {
  // The phases of a profiling run, in multiples of the assumed time scale.
  private static final int START_UP = 3;
  private static final int STEADY = 4;
  private static final int FAULT = 4;
  private static final int GAP = 3;

  private static final int OPERATIONS_PER_TIME_SCALE = 8;
  private static final int LATENCIES_PER_TIME_SCALE = 500;

  /** A recovery bound usually allows for about this many timeouts. */
  private static final int TIMEOUTS_PER_RECOVERY = 5;

  /** Of more servers, the first and the last ones fail, which tend to have different roles. */
  private static final int MAX_FAILING_SERVERS = 5;

  private final Scenario drawn;
  private final Protocols protocols;
  private final Deployment<?> deployment;
  private final List<FaultKind> kinds;

  /** Takes a generated scenario of the system, and the kinds of fault that its campaign allows. */
  SystemProfiler(Scenario drawn, List<FaultKind> kinds, Protocols protocols) {
    this.drawn = drawn;
    this.protocols = protocols;
    this.deployment = protocols.deploy(drawn.system());
    this.kinds = kinds;
  }

  /** Profiles the system; again with longer faults if its timeouts are not among its settings. */
  SystemProfile profile(SimulationStartListener listener) {
    double configured = DefaultFuzzRanges.of(drawn.system().config()).timeScaleNanos();
    double promised =
        DefaultFuzzRanges.limited(deployment.recovery().bound().dividedBy(TIMEOUTS_PER_RECOVERY));
    boolean isConfigured = DefaultFuzzRanges.hasTimeScale(drawn.system().config());
    ProfileRecorder recorder = run(isConfigured ? configured : promised, listener);
    if (isConfigured && !recorder.sawReaction() && promised > 4 * configured) {
      recorder = run(promised, listener);
    }
    return recorder.profile(Vocabulary.of(deployment).facts(), configured);
  }

  private ProfileRecorder run(double timeScale, SimulationStartListener listener) {
    DefaultFuzzRanges pace = new DefaultFuzzRanges(timeScale);
    ProfileRecorder recorder =
        new ProfileRecorder(
            drawn.system().servers(),
            (long) (timeScale * START_UP),
            (long) (timeScale * (START_UP + STEADY)));
    new SimulationFactory(scenario(pace), protocols, listener)
        .start(Options.DEFAULT.taping(recorder))
        .run();
    return recorder;
  }

  private Scenario scenario(DefaultFuzzRanges pace) {
    List<Effect> effects = effects();
    List<Fault> faults = new ArrayList<>();
    long scale = (long) pace.timeScaleNanos();
    long start = scale * (START_UP + STEADY);
    for (Effect effect : effects) {
      StartCondition anchor = new StartCondition.At(Duration.ofNanos(start));
      Optional<Duration> length = Optional.of(Duration.ofNanos(scale * FAULT));
      String id = effect.kind().word() + "-" + (faults.size() + 1);
      faults.add(new Fault.Once(new FaultAction(id, anchor, length, effect)));
      start += scale * (FAULT + GAP);
    }
    Duration duration = Duration.ofNanos(start);
    Distribution fast = new Distribution.Constant(pace.times(1.0 / LATENCIES_PER_TIME_SCALE));
    Rate rate = pace.ratePerTimeScale(OPERATIONS_PER_TIME_SCALE);
    return drawn.edited(draft -> {
      draft.duration = duration;
      draft.measure = Optional.empty();
      draft.network = calm(fast).over(drawn.network().tcp()).withTopologyOf(drawn.network());
      draft.disk = new DiskSettings(fast, DiskSettings.DEFAULT.damage(), false, true);
      draft.workload = drawn.workload().map(load -> steady(load, rate));
      draft.operations = List.of();
      draft.faults = faults;
      draft.recovery = HealingPolicy.NONE;
      draft.checks = List.of(new Check.Rules(drawn.system().protocol()));
    });
  }

  private static WorkloadSettings steady(WorkloadSettings load, Rate rate) {
    return new WorkloadSettings(
        load.service(), load.clients(), Optional.of(rate), load.keys(), load.mix(), load.timeout());
  }

  private static NetworkSection calm(Distribution latency) {
    NetworkSection calm = NetworkSection.CALM;
    return new NetworkSection(
        latency,
        calm.loss(),
        calm.duplicate(),
        calm.corrupt(),
        calm.burst(),
        false,
        true,
        List.of());
  }

  /** Returns one fault for each server, of the first kind that is allowed. */
  private List<Effect> effects() {
    Budgets budgets = Budgets.of(deployment);
    List<NodeId> servers = drawn.system().nodes();
    int skipped = Math.max(0, servers.size() - MAX_FAILING_SERVERS);
    return IntStream.range(0, servers.size())
        .filter(i -> i < MAX_FAILING_SERVERS - 2 || i >= MAX_FAILING_SERVERS - 2 + skipped)
        .mapToObj(i -> new Target.Named(List.of(servers.get(i))))
        .flatMap(server ->
            List.<Effect>of(
                    new Effect.Crash(server, false),
                    new Effect.Partition(new Cut.Isolate(server)),
                    new Effect.Pause(server))
                .stream()
                .filter(effect -> kinds.contains(effect.kind()) && budgets.alwaysTolerates(effect))
                .limit(1))
        .toList();
  }
}
