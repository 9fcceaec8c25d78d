package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.Chronicle.Message;
import dev.faultline.fault.Anchor;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Target;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.Service;
import dev.faultline.simulation.Healing;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Looks for the same failure from scratch: in a plain and small world, with simple faults, many of
 * which strike when something is reported that was reported in the failing run too. A bug that is
 * easy to meet there is easiest to understand there. At first there are few faults; a bug that they
 * do not meet is looked for with many, most of which can be left out afterwards.
 */
final class Afresh implements Pass {
  private static final long NAME = Hash.of("afresh");
  private static final long LEAST_TRIALS = 2_000;
  private static final long MOST_TRIALS = 10_000;

  /** A bug that is easy to meet is met in so many. */
  private static final long FEW_TRIALS = 300;

  private static final int SEEDS = 1_000;
  private static final List<Integer> SIZES = List.of(3, 3, 3, 3, 5, 5, 4, 2, 1);
  private static final Bustle CALM =
      new Bustle(List.of(0, 1, 1, 2, 2, 3), List.of(0, 0, 1, 2, 2, 3), Duration.ofSeconds(1));
  private static final Bustle BUSY =
      new Bustle(List.of(1, 2, 3, 6, 12, 20), List.of(0, 1, 3, 6, 12, 20), Duration.ofSeconds(2));

  /** Where their history is judged, so many that some come at the right time. */
  private static final List<Integer> JUDGED_OPERATIONS = List.of(2, 2, 3, 6, 10);

  private static final Duration MILLISECOND = Duration.ofMillis(1);
  private static final Duration LONGEST = Duration.ofSeconds(1);
  private static final Duration TAIL = Duration.ofMillis(200);
  private static final int MOST_OCCURRENCES = 4;

  /**
   * How much happens.
   *
   * @param faults how many there may be
   * @param operations how many there may be
   * @param last all of it happens before this time
   */
  private record Bustle(List<Integer> faults, List<Integer> operations, Duration last) {
    Duration moment(KeyedRandom random) {
      return Duration.ofNanos(random.nextLong(last.toNanos()));
    }
  }

  private final Worlds worlds;
  private final Cost cost;
  private final long enough;
  private final boolean brief;
  private long trial;

  private Afresh(Settings settings, Cost cost, long enough, boolean brief, long trial) {
    this.worlds = new Worlds(settings);
    this.cost = cost;
    this.enough = enough;
    this.brief = brief;
    this.trial = trial;
  }

  /**
   * Looks for long, with guesses that come after those of a brief look.
   *
   * @param enough a sample of so few points is left as it is
   * @param trial the number of the first guess; others are other guesses
   */
  static Afresh patient(Settings settings, Cost cost, long enough, long trial) {
    return new Afresh(settings, cost, enough, false, trial + FEW_TRIALS);
  }

  /** Takes a quick look, which is worth it however large the failure still is. */
  static Afresh brief(Settings settings, Cost cost, long trial) {
    return new Afresh(settings, cost, 0, true, trial);
  }

  @Override
  public Sample shrink(Sample sample, Lab lab) {
    long points = cost.of(sample);
    if (points <= enough) {
      return sample;
    }
    Vocabulary words = Vocabulary.of(Chronicle.of(sample, lab));
    Optional<Service> service = lab.protocols().service(sample.scenario());
    long trials = brief ? FEW_TRIALS : Math.min(MOST_TRIALS, LEAST_TRIALS + points);
    for (long i = 0; i < trials && !lab.isSpent(); i++) {
      KeyedRandom random = new KeyedRandom(Hash.combine(NAME, trial++));
      Optional<Sample> found =
          lab.attempt(
                  guess(
                      sample.scenario(),
                      service,
                      words,
                      i < trials / 3 ? CALM : BUSY,
                      lab.needsRecovery(),
                      random))
              .flatMap(other -> Recorded.asItHappened(other, lab))
              .filter(other -> cost.of(other) < points);
      if (found.isPresent()) {
        return found.get();
      }
    }
    return sample;
  }

  /** What was reported, and which messages were sent, in the failing run. */
  private record Vocabulary(List<String> facts, List<String> messages) {
    static Vocabulary of(Chronicle chronicle) {
      return new Vocabulary(
          chronicle.facts().stream()
              .map(fact -> fact.fact().getClass().getSimpleName())
              .distinct()
              .toList(),
          chronicle.messages().stream()
              .filter(message -> !message.from().equals(message.to()))
              .map(Message::type)
              .distinct()
              .toList());
    }
  }

  private Scenario guess(
      Scenario scenario,
      Optional<Service> service,
      Vocabulary words,
      Bustle bustle,
      boolean needsRecovery,
      KeyedRandom random) {
    int size = Math.min(Pick.of(SIZES, random), scenario.system().firstTier().size());
    List<NodeId> servers = scenario.system().resized(size, 0).nodes();
    List<FaultAction> faults =
        IntStream.range(0, Pick.of(bustle.faults(), random))
            .mapToObj(i -> fault("fault-" + i, servers, words, bustle, random))
            .toList();
    Scenario guess = Parts.withActions(scenario, faults);
    guess =
        Operations.withFirstClients(
            Parts.withOperations(guess, operations(scenario, service, bustle, random)));
    return worlds
        .drawn(guess, random)
        .edited(draft -> {
          draft.system =
              draft.system.withServers(servers, List.of()).withServiceTime(Optional.empty());
          draft.seed = 1L + random.nextInt(SEEDS);
          draft.duration = bustle.last().plus(TAIL);
          draft.recovery = needsRecovery ? draft.recovery : Healing.NONE;
        });
  }

  /** Operations of kinds that the scenario has, on one key where that is enough for them. */
  private static List<PlannedOperation> operations(
      Scenario scenario, Optional<Service> service, Bustle bustle, KeyedRandom random) {
    List<PlannedOperation> known = scenario.operations();
    List<PlannedOperation> drawn = new ArrayList<>();
    if (known.isEmpty() || service.isEmpty()) {
      return drawn;
    }
    boolean judged = scenario.checks().contains(new Check.Linearizable());
    int count = Pick.of(judged && bustle == CALM ? JUDGED_OPERATIONS : bustle.operations(), random);
    for (int i = 1; i <= count; i++) {
      PlannedOperation each = Pick.of(known, random);
      Service.Kind kind = service.get().kind(each.operation());
      Record operation = kind.draw(new FewKeys(kind, i, random));
      Duration at = bustle.moment(random);
      drawn.add(new PlannedOperation(at, each.client(), operation));
    }
    return drawn;
  }

  private static FaultAction fault(
      String id, List<NodeId> servers, Vocabulary words, Bustle bustle, KeyedRandom random) {
    Anchor anchor = anchor(servers, words, bustle, random);
    Effect effect = effect(servers, words, random);
    if (!(anchor instanceof Anchor.At) && random.nextBoolean()) {
      effect = effect.aimedAt(new Target.Reporter());
    }
    Optional<Duration> lasts =
        effect instanceof Effect.MessageFault
            ? Optional.empty()
            : Optional.of(Pick.length(MILLISECOND, LONGEST, random));
    return new FaultAction(id, anchor, lasts, effect);
  }

  private static Effect effect(List<NodeId> servers, Vocabulary words, KeyedRandom random) {
    List<NodeId> one = List.of(Pick.of(servers, random));
    Target target = random.nextInt(4) == 0 ? new Target.Leader() : new Target.Named(one);
    return switch (random.nextInt(words.messages().isEmpty() ? 3 : 5)) {
      case 0, 1 -> new Effect.Crash(target, false);
      case 2 -> new Effect.Partition(new Cut.Isolate(target));
      default ->
          new Effect.MessageFault(
              fate(random),
              one,
              List.of(Pick.of(servers, random)),
              Optional.of(Pick.of(words.messages(), random)),
              1);
    };
  }

  private static Fate fate(KeyedRandom random) {
    Duration length = Pick.length(MILLISECOND, LONGEST, random);
    return switch (random.nextInt(3)) {
      case 0 -> new Fate.Drop();
      case 1 -> new Fate.Duplicate(length);
      default -> new Fate.Delay(length);
    };
  }

  private static Anchor anchor(
      List<NodeId> servers, Vocabulary words, Bustle bustle, KeyedRandom random) {
    Optional<NodeId> node =
        random.nextBoolean() ? Optional.empty() : Optional.of(Pick.of(servers, random));
    int nth = random.nextBoolean() ? 1 : 1 + random.nextInt(MOST_OCCURRENCES);
    return switch (random.nextInt(4)) {
      case 0 -> new Anchor.At(bustle.moment(random));
      case 1 -> new Anchor.OnDisk(Anchor.DiskPoint.BEFORE_SYNC, node, nth);
      default ->
          words.facts().isEmpty()
              ? new Anchor.At(Duration.ZERO)
              : new Anchor.OnFact(
                  Pick.of(words.facts(), random),
                  node,
                  nth,
                  random.nextBoolean()
                      ? Duration.ZERO
                      : Pick.length(MILLISECOND, LONGEST, random).dividedBy(10));
    };
  }
}
