package dev.faultline.campaign.swarm;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultRule.Each;
import dev.faultline.fault.FaultRule.Schedule;
import dev.faultline.fault.Target;
import dev.faultline.random.Luck;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.Cuts;
import dev.faultline.scenario.fault.FaultKind;
import dev.faultline.scenario.fault.Pool;
import dev.faultline.scenario.fault.Scene;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws what goes wrong: which kinds of fault there are, and for each how often and how long. */
final class FaultDraw {
  /** The chance of each kind of fault to be there: some seeds are calm, some have nearly all. */
  private static final List<Double> MOODS = List.of(0.0, 0.1, 0.1, 0.2, 0.2, 0.3, 0.3, 0.5);

  /** How many faults there are of a kind that is there. */
  private static final List<Integer> COUNTS = List.of(1, 1, 2, 3);

  /** Most runs begin without faults, so that there is something to break. */
  private static final double QUIET = 0.85;

  private final Scene scene;
  private final Usual usual;
  private final WorldDraw world;

  FaultDraw(Scene scene, WorldDraw world, Usual usual) {
    this.scene = scene;
    this.usual = usual;
    this.world = world;
  }

  /**
   * Faults of some of these kinds. A disk is lost only while no order makes the members fewer: of
   * two, none may be lost for good.
   *
   * @param kinds in any order, which makes no difference to what is drawn for each
   */
  List<Fault> draw(List<FaultKind> kinds, Luck luck) {
    double mood = luck.at("mood").pick(MOODS);
    Duration from = luck.at("quiet").chance(QUIET) ? beginning(luck.at("from")) : Duration.ZERO;
    List<Fault> faults = new ArrayList<>();
    List<Fault> wipes = new ArrayList<>();
    boolean fewerMembers = false;
    for (FaultKind kind : kinds) {
      Luck own = luck.at(kind.word());
      int count = own.at("present").chance(chance(kind, mood)) ? own.at("count").pick(COUNTS) : 0;
      fewerMembers |= count > 0 && (kind == FaultKind.REMOVE || kind == FaultKind.MEMBERS);
      for (int i = 1; i <= count; i++) {
        String id = kind.word() + "-" + i;
        Luck each = own.at("fault", i);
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

  /** Long enough for a system to begin its work, and never most of the run. */
  private Duration beginning(Luck luck) {
    Duration half = scene.duration().dividedBy(2);
    Duration drawn = usual.drawn(2, 8, luck);
    return drawn.compareTo(half) < 0 ? drawn : half;
  }

  /**
   * Links that are cut to the end of the faults, and beyond where only a core heals: servers that
   * hear some of the others.
   */
  List<Fault> remains(List<FaultKind> kinds, Luck luck) {
    if (!kinds.contains(FaultKind.PARTITION) || luck.at("none").chance(0.2)) {
      return List.of();
    }
    Anchor anchor = new Anchor.At(moment(luck.at("at")));
    Pool pool = new ScenePool(scene, world, usual, false);
    Effect effect = new Effect.Partition(Cuts.partial(pool, luck.at("cut")));
    return List.of(
        new Fault.Once(new FaultAction("partition-0", anchor, Optional.empty(), effect)));
  }

  /**
   * Clocks as wrong as a system says that they may be: one server's is slow, all others are fast.
   * So a leader believes for the longest time that it leads, and the others do for the shortest.
   */
  List<Fault> wrongClocks(Drift most, Luck luck) {
    NodeId slow = luck.at("slow").pick(scene.servers());
    List<NodeId> others = scene.servers().stream().filter(server -> !server.equals(slow)).toList();
    List<Fault> faults = new ArrayList<>();
    faults.add(wrongClock("slow", List.of(slow), new Drift(-most.partsPerBillion())));
    if (!others.isEmpty()) {
      faults.add(wrongClock("fast", others, most));
    }
    return faults;
  }

  private static Fault wrongClock(String name, List<NodeId> servers, Drift drift) {
    Effect effect = new Effect.ClockDrift(new Target.Named(servers), drift);
    Anchor start = new Anchor.At(Duration.ZERO);
    return new Fault.Once(new FaultAction("clock-" + name, start, Optional.empty(), effect));
  }

  /** Servers that stop for good, as many as there may be. */
  List<Fault> stops(Luck luck) {
    List<Fault> stops = new ArrayList<>();
    int count = luck.at("count").pick(COUNTS);
    for (int i = 1; i <= count; i++) {
      Luck own = luck.at("stop", i);
      Target target =
          own.at("target")
              .pick(
                  List.of(
                      new Target.Majority(),
                      new Target.Minority(),
                      new Target.All(),
                      new Target.Leader()));
      Anchor anchor = new Anchor.At(moment(own.at("at")));
      stops.add(
          new Fault.Once(
              new FaultAction(
                  "crash-for-good-" + i,
                  anchor,
                  Optional.empty(),
                  new Effect.Crash(target, false))));
    }
    return stops;
  }

  /**
   * Crashes and partitions make histories that everything else can add to: they come more often. So
   * do upgrades, which few systems can have.
   */
  private static double chance(FaultKind kind, double mood) {
    return kind.traits().isFrequent() ? Math.min(0.8, 2.5 * mood) : mood;
  }

  private Fault repeated(FaultKind kind, String id, Duration from, Luck luck) {
    Timing timing = new Timing(scene, usual, from, kind, luck);
    Schedule schedule = timing.schedule();
    Effect effect =
        kind.traits()
            .draw(new ScenePool(scene, world, usual, schedule instanceof Each), luck.at("effect"));
    DurationRange lasts = effect instanceof Effect.Order ? patience(luck) : timing.lasts();
    return new Fault.Repeated(new FaultRule(id, schedule, Optional.of(lasts), effect));
  }

  /** How long an operator waits for an order to be carried out. */
  private DurationRange patience(Luck luck) {
    return DurationRange.of(usual.drawn(1, 30, luck.at("patience")));
  }

  /** A member leaves, and is told to come back: the system never stays smaller for good. */
  private List<Fault> removal(int number, Luck luck) {
    Target member = new Target.Named(List.of(luck.at("member").pick(scene.members())));
    Duration leaves = moment(luck.at("at"));
    Duration returns = leaves.plus(usual.drawn(0.1, 10, luck.at("away")));
    Optional<Duration> patience = Optional.of(patience(luck).max());
    Effect add = new Effect.Order(new Ask.Add(false), member);
    FaultAction removed =
        new FaultAction(
            "remove-" + (2 * number - 1),
            new Anchor.At(leaves),
            patience,
            new Effect.Order(new Ask.Remove(), member));
    return returns.compareTo(scene.duration()) < 0
        ? List.of(
            new Fault.Once(removed),
            new Fault.Once(
                new FaultAction("remove-" + 2 * number, new Anchor.At(returns), patience, add)))
        : List.of();
  }

  /** A moment before the end of the fault phase, when it is rounded up too. */
  private Duration moment(Luck luck) {
    return Spread.duration(luck.unit() * scene.duration().toNanos() * 0.95);
  }

  /** Always the same server's disk: a budget that allows wipes allows one. */
  private Fault wipe(String id, Luck who, Luck luck) {
    Target target = new Target.Named(List.of(who.pick(scene.losable())));
    Anchor anchor = new Anchor.At(moment(luck.at("at")));
    Duration lasts = usual.drawn(0.01, 10, luck.at("for"));
    return new Fault.Once(
        new FaultAction(id, anchor, Optional.of(lasts), new Effect.Crash(target, true)));
  }
}
