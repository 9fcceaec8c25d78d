package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.RunTrace.Message;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.Service;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Draws scenarios from scratch: a small system with default settings and simple faults. Many of the
 * faults are triggered by facts that the failing run also reported. A bug that reproduces there is
 * the easiest to understand.
 */
final class SmallScenarioGenerator implements RandomCandidateGenerator {
  private static final int SEEDS = 1_000;
  private static final List<Integer> SIZES = List.of(3, 3, 3, 3, 5, 5, 4, 2, 1);
  private static final Activity QUIET =
      new Activity(List.of(0, 1, 1, 2, 2, 3), List.of(0, 0, 1, 2, 2, 3), Duration.ofSeconds(1));
  private static final Activity BUSY =
      new Activity(List.of(1, 2, 3, 6, 12, 20), List.of(0, 1, 3, 6, 12, 20), Duration.ofSeconds(2));

  /**
   * Replaces the counts of {@link #QUIET} for linearizability, which needs well-timed operations.
   */
  private static final List<Integer> CHECKED_OPERATIONS = List.of(2, 2, 3, 6, 10);

  private static final Duration MILLISECOND = Duration.ofMillis(1);
  private static final Duration LONGEST = Duration.ofSeconds(1);
  private static final Duration TAIL = Duration.ofMillis(200);
  private static final int MAX_OCCURRENCES = 4;

  /**
   * How many faults and operations a generated scenario has, and when they start.
   *
   * @param faults the possible numbers of faults
   * @param operations the possible numbers of operations
   * @param last all of them start before this time
   */
  private record Activity(List<Integer> faults, List<Integer> operations, Duration last) {
    Duration moment(KeyedRandom random) {
      return Duration.ofNanos(random.nextLong(last.toNanos()));
    }
  }

  private final ShrinkCandidateSettingsGenerator environments;

  SmallScenarioGenerator(SettingsShrinker settings) {
    this.environments = new ShrinkCandidateSettingsGenerator(settings);
  }

  @Override
  public Function<KeyedRandom, Scenario> from(
      ScenarioWithResult sample, RunTrace trace, ShrinkCandidateRunner runner) {
    Vocabulary vocabulary = Vocabulary.of(trace);
    Optional<Service> service = runner.protocols().service(sample.scenario());
    return random ->
        candidate(
            sample.scenario(),
            service,
            vocabulary,
            random.nextBoolean() ? QUIET : BUSY,
            runner.needsRecovery(),
            random);
  }

  /** The kinds of facts and messages that occurred in the failing run. */
  private record Vocabulary(List<String> facts, List<String> messages) {
    static Vocabulary of(RunTrace trace) {
      return new Vocabulary(
          trace.facts().stream()
              .map(fact -> fact.fact().getClass().getSimpleName())
              .distinct()
              .toList(),
          trace.messages().stream()
              .filter(message -> !message.from().equals(message.to()))
              .map(Message::type)
              .distinct()
              .toList());
    }
  }

  private Scenario candidate(
      Scenario scenario,
      Optional<Service> service,
      Vocabulary vocabulary,
      Activity activity,
      boolean needsRecovery,
      KeyedRandom random) {
    int size =
        Math.min(RandomShrinkChoices.of(SIZES, random), scenario.system().firstTier().size());
    List<NodeId> servers = scenario.system().resized(size, 0).nodes();
    List<FaultAction> faults =
        IntStream.range(0, RandomShrinkChoices.of(activity.faults(), random))
            .mapToObj(i -> fault("fault-" + i, servers, vocabulary, activity, random))
            .toList();
    Scenario candidate = ScenarioEditor.withActions(scenario, faults);
    candidate =
        OperationSimplifier.renumberClients(
            ScenarioEditor.withOperations(
                candidate, operations(scenario, service, activity, random)));
    return environments
        .drawn(candidate, random)
        .edited(draft -> {
          draft.system =
              draft.system.withServers(servers, List.of()).withServiceTime(Optional.empty());
          draft.seed = 1L + random.nextInt(SEEDS);
          draft.duration = activity.last().plus(TAIL);
          draft.recovery = needsRecovery ? draft.recovery : HealingPolicy.NONE;
        });
  }

  /** Draws operations of the kinds that the scenario has, on a single key where possible. */
  private static List<PlannedOperation> operations(
      Scenario scenario, Optional<Service> service, Activity activity, KeyedRandom random) {
    List<PlannedOperation> known = scenario.operations();
    List<PlannedOperation> drawn = new ArrayList<>();
    if (known.isEmpty() || service.isEmpty()) {
      return drawn;
    }
    boolean checked =
        scenario.checks().stream().anyMatch(check -> check.consistencyModel().isPresent());
    int count =
        RandomShrinkChoices.of(
            checked && activity == QUIET ? CHECKED_OPERATIONS : activity.operations(), random);
    for (int i = 1; i <= count; i++) {
      PlannedOperation each = RandomShrinkChoices.of(known, random);
      Service.Kind kind = service.get().kind(each.operation());
      Record operation = kind.draw(new ConflictingArgumentChooser(kind, i, random));
      Duration at = activity.moment(random);
      drawn.add(new PlannedOperation(at, each.client(), operation));
    }
    return drawn;
  }

  private static FaultAction fault(
      String id,
      List<NodeId> servers,
      Vocabulary vocabulary,
      Activity activity,
      KeyedRandom random) {
    StartCondition anchor = anchor(servers, vocabulary, activity, random);
    Effect effect = effect(servers, vocabulary, random);
    if (!(anchor instanceof StartCondition.At) && random.nextBoolean()) {
      effect = effect.aimedAt(new Target.Reporter());
    }
    Optional<Duration> faultDuration =
        effect instanceof Effect.MessageFault
            ? Optional.empty()
            : Optional.of(RandomShrinkChoices.length(MILLISECOND, LONGEST, random));
    return new FaultAction(id, anchor, faultDuration, effect);
  }

  private static Effect effect(List<NodeId> servers, Vocabulary vocabulary, KeyedRandom random) {
    List<NodeId> one = List.of(RandomShrinkChoices.of(servers, random));
    Target target = random.nextInt(4) == 0 ? new Target.Leader() : new Target.Named(one);
    return switch (random.nextInt(vocabulary.messages().isEmpty() ? 3 : 5)) {
      case 0, 1 -> new Effect.Crash(target, false);
      case 2 -> new Effect.Partition(new Cut.Isolate(target));
      default ->
          new Effect.MessageFault(
              fate(random),
              LinkEnd.of(one),
              LinkEnd.of(List.of(RandomShrinkChoices.of(servers, random))),
              Optional.of(RandomShrinkChoices.of(vocabulary.messages(), random)),
              1);
    };
  }

  private static Fate fate(KeyedRandom random) {
    Duration length = RandomShrinkChoices.length(MILLISECOND, LONGEST, random);
    return switch (random.nextInt(3)) {
      case 0 -> new Fate.Drop();
      case 1 -> new Fate.Duplicate(length);
      default -> new Fate.Delay(length);
    };
  }

  private static StartCondition anchor(
      List<NodeId> servers, Vocabulary vocabulary, Activity activity, KeyedRandom random) {
    Optional<NodeId> node =
        random.nextBoolean()
            ? Optional.empty()
            : Optional.of(RandomShrinkChoices.of(servers, random));
    int nth = random.nextBoolean() ? 1 : 1 + random.nextInt(MAX_OCCURRENCES);
    return switch (random.nextInt(4)) {
      case 0 -> new StartCondition.At(activity.moment(random));
      case 1 -> new StartCondition.OnDisk(StartCondition.DiskPoint.BEFORE_SYNC, node, nth);
      default ->
          vocabulary.facts().isEmpty()
              ? new StartCondition.At(Duration.ZERO)
              : new StartCondition.OnEvent(
                  new FactTrigger(RandomShrinkChoices.of(vocabulary.facts(), random)),
                  node,
                  nth,
                  random.nextBoolean()
                      ? Duration.ZERO
                      : RandomShrinkChoices.length(MILLISECOND, LONGEST, random).dividedBy(10));
    };
  }
}
