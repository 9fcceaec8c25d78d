package dev.faultline.campaign.swarm;

import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultRule.Each;
import dev.faultline.fault.FaultRule.Schedule;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.scenario.fault.FaultParameterSource;
import dev.faultline.scenario.fault.RandomPartitions;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws the faults of a scenario: which kinds occur, how often, and for how long.
 *
 * @param load the rate of the workload, if it has one
 */
public record FaultGenerator(
    FaultGenerationContext scene,
    Optional<Rate> load,
    SimulatedEnvironmentGenerator world,
    DefaultFuzzRanges usual) {
  /** Each seed picks one of these as the probability with which a fault kind is enabled. */
  private static final List<Double> KIND_PROBABILITIES =
      List.of(0.0, 0.1, 0.1, 0.2, 0.2, 0.3, 0.3, 0.5);

  /** The possible numbers of faults of an enabled kind. */
  private static final List<Integer> COUNTS = List.of(1, 1, 2, 3);

  /** The probability that a run starts fault-free, so that the system builds up some state. */
  private static final double QUIET_START_PROBABILITY = 0.85;

  /**
   * Draws faults of a random subset of these kinds. Disk wipes are dropped if a fault reduces the
   * membership, because a cluster of two cannot tolerate a lost disk.
   *
   * @param kinds the allowed fault kinds; their order in the list does not affect what is drawn for
   *     each
   */
  List<Fault> draw(List<FaultKind> kinds, SeededRandom random) {
    double intensity = random.at("mood").pick(KIND_PROBABILITIES);
    Duration from =
        random.at("quiet").chance(QUIET_START_PROBABILITY)
            ? quietStart(random.at("from"))
            : Duration.ZERO;
    List<Fault> faults = new ArrayList<>();
    List<Fault> wipes = new ArrayList<>();
    boolean fewerMembers = false;
    for (FaultKind kind : kinds) {
      SeededRandom own = random.at(kind.word());
      int count =
          own.at("present").chance(chance(kind, intensity)) ? own.at("count").pick(COUNTS) : 0;
      fewerMembers |= count > 0 && (kind == FaultKind.REMOVE || kind == FaultKind.MEMBERS);
      for (int i = 1; i <= count; i++) {
        String id = kind.word() + "-" + i;
        SeededRandom each = own.at("fault", i);
        if (kind == FaultKind.WIPE) {
          wipes.add(wipe(id, own.at("who"), each));
        } else if (kind == FaultKind.REMOVE) {
          faults.addAll(removal(i, each));
        } else {
          faults.add(repeated(kind, id, from, each));
        }
      }
    }
    if (!fewerMembers) {
      faults.addAll(wipes);
    }
    return faults;
  }

  /** Draws faults that are aimed at what a profile shows, and that the system tolerates. */
  List<Fault> targeted(
      SystemProfile profile,
      List<FaultKind> kinds,
      ScenarioDraft draft,
      Budgets budgets,
      SeededRandom random) {
    TargetedEffectGenerator effects =
        new TargetedEffectGenerator(
            profile,
            new FaultParameterGenerator(scene, world, usual, false),
            kinds,
            budgets,
            Math.max(1, medianNanos(draft.disk.sync())),
            draft
                .workload
                .flatMap(WorkloadSettings::work)
                .map(FaultGenerator::medianNanos)
                .orElse(0.0),
            Optional.of(scene.losable())
                .filter(servers -> !servers.isEmpty())
                .map(random.at("wiped")::pick));
    TargetedFaultGenerator generator =
        new TargetedFaultGenerator(effects, scene.duration(), random);
    Duration from = quietStart(random.at("from"));
    return usual.rotatesQuorums() ? generator.drawRotation(from) : generator.draw(from);
  }

  /**
   * Draws admin commands that add and remove a spare throughout the run. A spare that only joins
   * gives a run one membership change, which seldom meets another fault.
   */
  List<Fault> membershipChurn(List<NodeId> spares, SeededRandom random) {
    Target spare = new Target.Named(List.of(random.at("spare").pick(spares)));
    Rate rate = usual.ratePerTimeScale(random.at("rate").logUniform(1, 8));
    Schedule schedule =
        new FaultRule.AtRandom(rate, Duration.ZERO, Duration.ZERO, Optional.empty());
    Optional<DurationRange> timeout =
        Optional.of(DurationRange.of(usual.drawn(1, 3, random.at("timeout"))));
    return Stream.of(
            new AdminRequest.Add(random.at("learner").chance(0.1)), new AdminRequest.Remove())
        .map(ask -> new Effect.Order(ask, spare))
        .<Fault>map(effect ->
            new Fault.Repeated(
                new FaultRule(effect.kind().word() + "-targeted-0", schedule, timeout, effect)))
        .toList();
  }

  private static double medianNanos(Distribution times) {
    return (double) times.sample(RandomValues.atQuantile(0.5));
  }

  /** Draws the length of the fault-free start: enough for some work, and at most half the run. */
  private Duration quietStart(SeededRandom random) {
    Duration half = scene.duration().dividedBy(2);
    Duration drawn = usual.drawn(2, usual.targeted() ? 4 : 8, random);
    return drawn.compareTo(half) < 0 ? drawn : half;
  }

  /**
   * Usually draws a partial partition that lasts to the end of the fault phase. It continues into
   * the recovery phase if only a core of the servers is healed then.
   */
  List<Fault> lastingPartition(List<FaultKind> kinds, SeededRandom random) {
    if (!kinds.contains(FaultKind.PARTITION) || random.at("none").chance(0.2)) {
      return List.of();
    }
    FaultParameterSource parameters = new FaultParameterGenerator(scene, world, usual, false);
    Effect effect = new Effect.Partition(RandomPartitions.partial(parameters, random.at("cut")));
    return List.of(once("partition-0", randomTime(random.at("at")), Optional.empty(), effect));
  }

  /**
   * Draws the worst clock drift that a system tolerates: one clock is slow and all others are fast.
   * A leader with the slow clock then trusts its lease for as long as possible, while the others
   * consider it expired as early as possible.
   */
  List<Fault> worstCaseDrift(Drift most, SeededRandom random) {
    NodeId slow = random.at("slow").pick(scene.servers());
    List<NodeId> others = scene.servers().stream().filter(server -> !server.equals(slow)).toList();
    List<Fault> faults = new ArrayList<>();
    faults.add(driftFault("slow", List.of(slow), new Drift(-most.partsPerBillion())));
    if (!others.isEmpty()) {
      faults.add(driftFault("fast", others, most));
    }
    return faults;
  }

  private static Fault driftFault(String name, List<NodeId> servers, Drift drift) {
    Effect effect = new Effect.ClockDrift(new Target.Named(servers), drift);
    return once("clock-" + name, Duration.ZERO, Optional.empty(), effect);
  }

  private static Fault once(String id, Duration at, Optional<Duration> duration, Effect effect) {
    return new Fault.Once(new FaultAction(id, new StartCondition.At(at), duration, effect));
  }

  /** Schedules those effects whose kinds are allowed, each for longer than most timeouts. */
  List<Fault> longFaults(List<Effect> effects, List<FaultKind> kinds, SeededRandom random) {
    List<Fault> faults = new ArrayList<>();
    for (int i = 1; i <= effects.size(); i++) {
      Effect effect = effects.get(i - 1);
      FaultKind kind = effect.kind();
      SeededRandom own = random.at("fault", i);
      if (kinds.contains(kind)) {
        Duration duration = usual.drawn(2, 8, own.at("for"));
        faults.add(
            once(
                kind.word() + "-long-" + i,
                randomTime(own.at("at")),
                Optional.of(duration),
                effect));
      }
    }
    return faults;
  }

  /** Draws permanent crashes, which may hit any number of servers. */
  public List<Fault> permanentCrashes(SeededRandom random) {
    List<Fault> crashes = new ArrayList<>();
    int count = random.at("count").pick(COUNTS);
    for (int i = 1; i <= count; i++) {
      SeededRandom own = random.at("stop", i);
      Target target =
          own.at("target")
              .pick(
                  List.of(
                      new Target.Majority(),
                      new Target.Minority(),
                      new Target.All(),
                      new Target.Leader()));
      Effect crash = new Effect.Crash(target, false);
      crashes.add(once("crash-for-good-" + i, randomTime(own.at("at")), Optional.empty(), crash));
    }
    return crashes;
  }

  /**
   * Returns the probability that a fault kind is enabled in a run. It is higher than {@code
   * intensity} for crashes and partitions, which other faults build on, and for upgrades, which few
   * systems support.
   */
  private static double chance(FaultKind kind, double intensity) {
    return FaultDescriptors.of(kind).isFrequent() ? Math.min(0.8, 2.5 * intensity) : intensity;
  }

  private Fault repeated(FaultKind kind, String id, Duration from, SeededRandom random) {
    FaultScheduleGenerator timing =
        new FaultScheduleGenerator(scene, load, usual, from, kind, random);
    Schedule schedule = timing.schedule();
    Effect effect =
        FaultDescriptors.of(kind)
            .draw(
                new FaultParameterGenerator(scene, world, usual, schedule instanceof Each),
                random.at("effect"));
    DurationRange duration =
        effect instanceof Effect.Order ? commandTimeout(random) : timing.duration();
    return new Fault.Repeated(new FaultRule(id, schedule, Optional.of(duration), effect));
  }

  /** Draws the timeout of an admin command. */
  private DurationRange commandTimeout(SeededRandom random) {
    return DurationRange.of(usual.drawn(1, 30, random.at("patience")));
  }

  /**
   * Draws two admin commands that remove a member and later add it back, so that the cluster does
   * not stay smaller. Returns none if the second would come after the fault phase.
   */
  private List<Fault> removal(int number, SeededRandom random) {
    Target member = new Target.Named(List.of(random.at("member").pick(scene.members())));
    Duration leaves = randomTime(random.at("at"));
    Duration returns = leaves.plus(usual.drawn(0.1, 10, random.at("away")));
    Optional<Duration> commandTimeout = Optional.of(commandTimeout(random).max());
    Effect add = new Effect.Order(new AdminRequest.Add(false), member);
    Effect remove = new Effect.Order(new AdminRequest.Remove(), member);
    return returns.compareTo(scene.duration()) < 0
        ? List.of(
            once("remove-" + (2 * number - 1), leaves, commandTimeout, remove),
            once("remove-" + 2 * number, returns, commandTimeout, add))
        : List.of();
  }

  /** Draws a time that is before the end of the fault phase even after rounding. */
  private Duration randomTime(SeededRandom random) {
    return ValueRangeSampler.duration(random.uniform() * scene.duration().toNanos() * 0.95);
  }

  /**
   * Draws a crash that wipes a server's disk. All wipes of a run hit the same server, because a
   * fault budget that allows wipes allows only one lost disk.
   */
  private Fault wipe(String id, SeededRandom who, SeededRandom random) {
    Target target = new Target.Named(List.of(who.pick(scene.losable())));
    Duration duration = usual.drawn(0.01, 10, random.at("for"));
    return once(
        id, randomTime(random.at("at")), Optional.of(duration), new Effect.Crash(target, true));
  }
}
