package dev.faultline.campaign.swarm;

import static dev.faultline.campaign.swarm.SystemProfile.any;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultParameterSource;
import dev.faultline.scenario.fault.RandomPartitions;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws what a targeted fault does, and for how long.
 *
 * @param kinds the kinds of fault that are allowed
 * @param syncNanos the median duration of a sync
 * @param workNanos the median work of an operation; 0 if the workload has none
 * @param wipeable the only server that may lose its disk
 */
record TargetedEffectGenerator(
    SystemProfile profile,
    FaultParameterSource parameters,
    List<FaultKind> kinds,
    Budgets budgets,
    double syncNanos,
    double workNanos,
    Optional<NodeId> wipeable) {
  /** The kinds that {@link Shape#OTHER} leaves out, because they depend on the whole run. */
  private static final Set<FaultKind> DEPENDENT =
      Set.of(FaultKind.WIPE, FaultKind.REMOVE, FaultKind.MEMBERS, FaultKind.ROLLING_RESTART);

  private static final Set<FaultKind> COMMANDS =
      Set.of(FaultKind.ADD, FaultKind.REPLACE, FaultKind.TRANSFER);

  /** The weight of {@link Shape#CLIENT} if a client holds a lease for as long as it works. */
  private static final int LONG_WORK_CLIENT_WEIGHT = 10;

  /** The failures that are drawn, with their weights. */
  enum Shape {
    RESTART(4),
    CRASH(3),
    POWER_FAILURE(1),
    WIPE(1),
    PAUSE(2),
    ISOLATION(2),
    SPLIT(2),
    CLIENT(1),
    LINK(3),
    SLOW_DISK(1),
    CLOCK_JUMP(1),
    MESSAGE(5),
    COMMAND(5),
    OTHER(2);

    private final int weight;

    Shape(int weight) {
      this.weight = weight;
    }

    /** Returns whether the fault can hit a server that is only chosen when it is injected. */
    boolean acceptsDynamicTarget() {
      return switch (this) {
        case RESTART, CRASH, PAUSE, ISOLATION, SLOW_DISK, CLOCK_JUMP -> true;
        case POWER_FAILURE, WIPE, SPLIT, CLIENT, LINK, MESSAGE, COMMAND, OTHER -> false;
      };
    }
  }

  record Drawn(Effect effect, Duration length) {}

  int weight(Shape shape) {
    boolean isWorkLong = workNanos > profile.timeScale() / 2;
    return shape == Shape.CLIENT && isWorkLong ? LONG_WORK_CLIENT_WEIGHT : shape.weight;
  }

  /** Returns the shapes of which a sample fault is allowed, and always {@link Shape#OTHER}. */
  List<Shape> possibleShapes() {
    SeededRandom sample = SeededRandom.of("sample", 0);
    return Stream.of(Shape.values())
        .filter(shape ->
            shape == Shape.OTHER
                || parameters.scene().servers().stream()
                    .anyMatch(server ->
                        draw(shape, server, named(server), sample.at(server.name())).isPresent()))
        .toList();
  }

  /**
   * Draws a fault; empty if it is not allowed or cannot act.
   *
   * @param target the server, or whichever server triggers the fault
   */
  Optional<Drawn> draw(Shape shape, NodeId server, Target target, SeededRandom random) {
    Duration noticed = profile.aroundTimeout(0.5, 3.5, random.at("for"));
    Duration brief = profile.time(0.003, 0.3, random.at("for"));
    Duration either = random.at("brief").chance(0.6) ? brief : noticed;
    Optional<Drawn> drawn =
        switch (shape) {
          case RESTART -> of(new Effect.Crash(target, false), brief);
          case CRASH -> of(new Effect.Crash(target, false), noticed);
          case POWER_FAILURE -> of(new Effect.Crash(new Target.All(), false), brief);
          case WIPE -> wipeable.flatMap(only -> of(new Effect.Crash(named(only), true), either));
          case PAUSE -> of(new Effect.Pause(target), noticed);
          case ISOLATION -> of(new Effect.Partition(new Cut.Isolate(target)), noticed);
          case SPLIT -> split(server, random).flatMap(effect -> of(effect, noticed));
          case CLIENT ->
              client(random).flatMap(effect -> of(effect, sessionLoss(random.at("for"))));
          case LINK -> link(server, random).flatMap(effect -> of(effect, noticed));
          case SLOW_DISK -> slowDisk(target, random).flatMap(effect -> of(effect, noticed));
          case CLOCK_JUMP -> of(clockJump(target, random), noticed);
          case MESSAGE -> message(server, random).flatMap(effect -> of(effect, noticed));
          case COMMAND -> other(COMMANDS::contains, random).flatMap(effect -> of(effect, noticed));
          case OTHER ->
              other(kind -> !DEPENDENT.contains(kind), random)
                  .flatMap(effect -> of(effect, noticed));
        };
    return drawn.filter(fault -> allows(fault.effect()));
  }

  boolean allows(Effect effect) {
    return kinds.contains(effect.kind()) && budgets.alwaysTolerates(effect);
  }

  private static Optional<Drawn> of(Effect effect, Duration length) {
    return Optional.of(new Drawn(effect, length));
  }

  static Target named(NodeId server) {
    return new Target.Named(List.of(server));
  }

  /** Cuts off a server together with some clients, which then keep using it. */
  private Optional<Effect> split(NodeId server, SeededRandom random) {
    List<NodeId> inside = new ArrayList<>(List.of(server));
    List<NodeId> outside = new ArrayList<>(parameters.scene().servers());
    outside.remove(server);
    for (NodeId client : parameters.scene().clients()) {
      (random.at(client.name()).chance(0.4) ? inside : outside).add(client);
    }
    return outside.isEmpty()
        ? Optional.empty()
        : Optional.of(new Effect.Partition(new Cut.Groups(List.of(inside, outside))));
  }

  /** Cuts half of the clients off from all servers, so that their sessions and leases expire. */
  private Optional<Effect> client(SeededRandom random) {
    return parameters.scene().clients().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Effect.Partition(RandomPartitions.aroundClients(parameters.scene(), random)));
  }

  /** Draws a time that may outlast a client's session, and the work that it does in it. */
  private Duration sessionLoss(SeededRandom random) {
    return profile.time(1, 6, random).plus(ValueRangeSampler.duration(workNanos / 2));
  }

  /** Cuts or clogs the links between a server and another role, or one server of that role. */
  private Optional<Effect> link(NodeId server, SeededRandom random) {
    List<NodeId> others =
        new ArrayList<>(
            switch (random.at("others").between(0, 3)) {
              case 0 -> parameters.scene().servers();
              case 1 -> List.of(profile.server(random.at("other")));
              default -> any(profile.roles(), random.at("role"));
            });
    others.remove(server);
    if (others.isEmpty()) {
      return Optional.empty();
    }
    List<NodeId> one = List.of(server);
    return Optional.of(
        switch (random.at("shape").between(0, 5)) {
          case 0, 1 -> new Effect.Partition(new Cut.Groups(List.of(one, others)));
          case 2 -> new Effect.Partition(new Cut.OneWay(LinkEnd.of(one), LinkEnd.of(others)));
          case 3 -> new Effect.Partition(new Cut.OneWay(LinkEnd.of(others), LinkEnd.of(one)));
          case 4 -> new Effect.Clog(LinkEnd.of(one), LinkEnd.of(others));
          default -> new Effect.Clog(LinkEnd.of(others), LinkEnd.of(one));
        });
  }

  /** Makes a sync last about as long as a timeout. */
  private Optional<Effect> slowDisk(Target target, SeededRandom random) {
    double factor = (double) profile.aroundTimeout(0.2, 3, random.at("sync")).toNanos() / syncNanos;
    return profile.syncsPerNano() == 0
        ? Optional.empty()
        : Optional.of(
            new Effect.SlowDisk(target, ValueRangeSampler.rounded(Math.clamp(factor, 2, 1e6))));
  }

  private Effect clockJump(Target target, SeededRandom random) {
    Duration by = profile.time(0.5, 20, random.at("by"));
    return new Effect.ClockJump(target, random.at("back").chance(0.5) ? by.negated() : by);
  }

  /** Drops messages of one type, or delivers them after a timeout. */
  private Optional<Effect> message(NodeId server, SeededRandom random) {
    if (profile.messages().isEmpty()) {
      return Optional.empty();
    }
    String type =
        SystemProfile.any(profile.messages(), random.at("rare").chance(0.4), random.at("type"))
            .event();
    Duration late = profile.aroundTimeout(0.3, 6, random.at("by"));
    Fate fate =
        switch (random.at("fate").between(0, 4)) {
          case 0, 1 -> new Fate.Drop();
          case 2 -> new Fate.Duplicate(late);
          default -> new Fate.Delay(late);
        };
    int count = random.at("count").pick(List.of(1, 1, 2, 3, 10, 100));
    boolean isToOne =
        random.at("one").chance(0.4)
            && profile.receivers().getOrDefault(type, Set.of()).contains(server);
    return Optional.of(
        new Effect.MessageFault(
            fate,
            LinkEnd.any(),
            LinkEnd.of(isToOne ? List.of(server) : List.of()),
            Optional.of(type),
            count));
  }

  /** Draws a fault as an untargeted seed does. */
  private Optional<Effect> other(Predicate<FaultKind> which, SeededRandom random) {
    List<FaultKind> selected = kinds.stream().filter(which).toList();
    return selected.isEmpty()
        ? Optional.empty()
        : Optional.of(
            FaultDescriptors.of(any(selected, random.at("kind")))
                .draw(parameters, random.at("effect")));
  }
}
