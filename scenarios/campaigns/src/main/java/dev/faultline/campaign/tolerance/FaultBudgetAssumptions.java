package dev.faultline.campaign.tolerance;

import dev.faultline.scenario.budget.Budgets;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Converts the assumptions of a fault budget into conditions that can be tested. */
public final class FaultBudgetAssumptions {
  public static final String NO_CHECKSUMS = "network.checksums=false";

  /** The downtime of a server that loses its disk, if the trial is long enough. */
  private static final Duration WIPE_DOWNTIME = Duration.ofMillis(200);

  /** A time bound is multiplied by this to test beyond it, and divided to stay well within it. */
  private static final int BOUND_FACTOR = 10;

  private final Budgets budgets;
  private final FaultBudget budget;
  private final TimingAssumption timingBounds;
  private final List<NodeId> servers;
  private final Duration duration;
  private final List<Assumption> all = new ArrayList<>();

  private FaultBudgetAssumptions(Budgets budgets, List<NodeId> servers, Duration duration) {
    this.budgets = budgets;
    this.budget = budgets.whole();
    this.timingBounds = budgets.timing();
    this.servers = servers;
    this.duration = duration;
  }

  /** Returns the assumptions of a system, with their conditions for runs of this duration. */
  static List<Assumption> of(Budgets budgets, List<NodeId> servers, Duration duration) {
    FaultBudgetAssumptions assumptions = new FaultBudgetAssumptions(budgets, servers, duration);
    assumptions.serverSets().forEach(assumptions::addServers);
    assumptions.addMessages();
    assumptions.addClocks();
    assumptions.addDisks();
    return assumptions.all.stream().map(assumptions::withBoundedLatency).toList();
  }

  /**
   * If the protocol assumes a bound on message delay, adds a network latency well below that bound
   * to both conditions of the assumption. The latency of the test network is otherwise unbounded.
   */
  private Assumption withBoundedLatency(Assumption assumption) {
    return timingBounds
        .delay()
        .map(most -> "network.latency=" + Durations.format(most.dividedBy(BOUND_FACTOR)))
        .map(prompt ->
            new Assumption(
                assumption.name(),
                assumption.inside().map(condition -> condition.after(prompt)),
                assumption.beyond().map(condition -> condition.after(prompt))))
        .orElse(assumption);
  }

  /** Servers that share a fault budget: all of them, or one group. */
  private record ServerSet(
      String name, List<NodeId> servers, FaultBudget budget, String drawnFrom) {
    int stopped() {
      return Math.min(servers.size(), budget.stopped());
    }

    int wiped() {
      return Math.min(servers.size(), budget.wiped());
    }

    /** Returns the YAML for a fault target of {@code count} random servers from this set. */
    String drawn(int count) {
      return "{ random: " + count + drawnFrom + " }";
    }
  }

  /** Returns one set per server group if any has its own budget, and otherwise one of all. */
  private List<ServerSet> serverSets() {
    FaultBudget whole = budgets.whole();
    boolean alike =
        budgets.groups().values().stream().allMatch(group -> group.budget().equals(whole));
    if (alike) {
      return List.of(new ServerSet("servers", servers, whole, ""));
    }
    List<ServerSet> serverSets = new ArrayList<>();
    budgets
        .groups()
        .forEach((name, group) ->
            serverSets.add(
                new ServerSet(name, group.servers(), whole.and(group.budget()), ", of: " + name)));
    return serverSets;
  }

  /**
   * Adds the assumptions about how many of these servers may crash, freeze, be cut off or lose
   * their disk, and how long they may pause. No freeze is tolerated if pauses are bounded, and no
   * isolation if links may not be cut.
   */
  private void addServers(ServerSet kind) {
    Optional<Duration> pause = kind.budget().timing().pause();
    upTo(kind, "crash for good", kind.stopped(), n -> at("1s", "crash: " + target(kind, n)));
    upTo(
        kind,
        "freeze",
        pause.isEmpty() ? kind.stopped() : 0,
        n -> at("1s", "pause: " + target(kind, n)));
    upTo(
        kind,
        "are cut off",
        canCutLinks() ? kind.stopped() : 0,
        n -> at("1s", "partition: { isolate: " + kind.drawn(n) + " }"));
    within(
        kind.name() + " pause",
        pause,
        Duration.ofSeconds(1),
        time ->
            "faults=[{ random: 2/s, stability: 100ms, for: "
                + Durations.format(time)
                + ", pause: "
                + target(kind, 1)
                + " }]");
    upTo(kind, "lose their disk", kind.wiped(), n -> wipes(kind, n));
  }

  private boolean canCutLinks() {
    return !timingBounds.connected() && timingBounds.delay().isEmpty();
  }

  private static String target(ServerSet kind, int count) {
    return "{ target: " + kind.drawn(count) + " }";
  }

  private static String at(String time, String effect) {
    return "{ at: " + time + ", " + effect + " }";
  }

  /** Returns YAML that wipes {@code count} disks one at a time, early enough to affect the run. */
  private String wipes(ServerSet kind, int count) {
    Duration first = duration.dividedBy(10);
    Duration apart = duration.multipliedBy(8).dividedBy(10L * count);
    String away = Durations.format(Collections.min(List.of(WIPE_DOWNTIME, apart.dividedBy(2))));
    return IntStream.range(0, count)
        .mapToObj(n ->
            at(
                Durations.format(first.plus(apart.multipliedBy(n))),
                "for: " + away + ", wipe: { target: " + kind.servers().get(n) + " }"))
        .collect(Collectors.joining(", "));
  }

  /** Adds the assumption that a fault hits at most {@code most} servers; one more is beyond it. */
  private void upTo(ServerSet kind, String what, int most, IntFunction<String> faults) {
    Optional<Condition> inside =
        most == 0 ? Optional.empty() : Optional.of(affecting(kind, most, faults));
    Optional<Condition> beyond =
        most < kind.servers().size()
            ? Optional.of(affecting(kind, most + 1, faults))
            : Optional.empty();
    all.add(new Assumption(kind.name() + " " + what, inside, beyond));
  }

  private static Condition affecting(ServerSet kind, int count, IntFunction<String> faults) {
    return new Condition(
        count + " of " + kind.servers().size(),
        List.of("faults=[" + faults.apply(count) + "]"),
        true);
  }

  private void addMessages() {
    boolean canLose = timingBounds.delay().isEmpty();
    allOrNothing("messages are lost", canLose, condition("20 %", "network.loss=20%"));
    allOrNothing("messages arrive twice", true, condition("30 %", "network.duplicate=30%"));
    within(
        "messages are delayed",
        timingBounds.delay(),
        Duration.ofMillis(100),
        time -> "network.latency=0ms.." + Durations.format(time));
    allOrNothing(
        "links are cut",
        canCutLinks(),
        condition(
            "repeatedly",
            "faults=[{ random: 1/s, stability: 200ms, for: 300ms..1s, partition: { split: minority"
                + " } }, { random: 1/s, stability: 200ms, for: 300ms..1s, partition: { isolate:"
                + " leader } }]"));
    Condition noticed = condition("noticed", "network.corrupt=2%");
    Condition unnoticed = condition("unnoticed", "network.corrupt=2%", NO_CHECKSUMS);
    all.add(
        canLose
            ? new Assumption("messages are altered", Optional.of(noticed), Optional.of(unnoticed))
            : new Assumption("messages are altered", Optional.empty(), Optional.of(noticed)));
  }

  private static Condition condition(String words, String... settings) {
    return new Condition(words, List.of(settings), false);
  }

  private void allOrNothing(String name, boolean tolerated, Condition condition) {
    Optional<Condition> tried = Optional.of(condition);
    all.add(
        tolerated
            ? new Assumption(name, tried, Optional.empty())
            : new Assumption(name, Optional.empty(), tried));
  }

  /**
   * Adds the assumption that a pause or a delay stays below a bound. It is tested at the bound and
   * well beyond it.
   *
   * @param most the tolerated bound; empty if any duration is tolerated
   * @param usual the duration to test if there is no bound
   */
  private void within(
      String name, Optional<Duration> most, Duration usual, Function<Duration, String> setting) {
    all.add(
        new Assumption(
            name,
            Optional.of(upTo(most.orElse(usual), setting)),
            most.map(time -> upTo(time.multipliedBy(BOUND_FACTOR), setting))));
  }

  private static Condition upTo(Duration time, Function<Duration, String> setting) {
    return condition("up to " + Durations.words(time), setting.apply(time));
  }

  private void addClocks() {
    Condition wrong =
        new Condition(
            "by half",
            List.of(
                "clocks={ drift: 10%, offset: 1h }",
                "faults=[{ every: 2s, for: 1s, clock: { target: leader, drift: -50% } },"
                    + " { every: 3s, for: 2s, clock: { target: follower, drift: 100% } }]"),
            false);
    all.add(
        switch (budget.clocks()) {
          case ClockAssumption.None none ->
              new Assumption("clocks are wrong", Optional.of(wrong), Optional.empty());
          case ClockAssumption.Rates(Drift most) ->
              new Assumption("clocks are wrong", Optional.of(within(most)), Optional.of(wrong));
        });
    allOrNothing(
        "wall clocks jump",
        !timingBounds.steadyClocks(),
        condition(
            "by an hour",
            "faults=[{ every: 700ms, for: 300ms, clock: { target: { random: 1 }, jump: 1h } },"
                + " { every: 900ms, for: 400ms, clock: { target: { random: 1 }, jump: -1h } }]"));
  }

  private static Condition within(Drift most) {
    return new Condition(
        "by " + most, List.of("clocks={ drift: " + most + ", offset: 1h }"), false);
  }

  private void addDisks() {
    String crashes = "faults=[{ every: 700ms, for: 200ms, crash: { target: all } }]";
    all.add(
        new Assumption(
            "unsynced writes are torn",
            Optional.of(new Condition("noticed", List.of(crashes, "disk={ damage: 100% }"), false)),
            Optional.of(
                new Condition(
                    "unnoticed",
                    List.of(crashes, "disk={ damage: 100%, checksums: false }"),
                    false))));
    Condition rot =
        new Condition(
            "of a majority",
            List.of(
                "faults=[{ at: 2s, disk: { target: majority, corrupt: 10% } },"
                    + " { at: 2500ms, for: 300ms, crash: { target: all } }]"),
            false);
    allOrNothing("synced writes rot", budget.diskDamage(), rot);
  }
}
