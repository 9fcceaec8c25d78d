package dev.faultline.campaign.shrink;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws candidates with one simplification and another seed. If a failure depends on chance, such
 * as on random loss, a simplification that loses it under one seed often keeps it under another.
 */
record ReseededCandidateGenerator(SettingsShrinker settings) implements RandomCandidateGenerator {
  private static final int SEEDS = 1_000;

  /** With more entries, changing one gains little, and listing all changes takes much memory. */
  private static final int MAX_ENTRIES = 50;

  /** A later message counts as lost, which over TCP it probably was before its retransmission. */
  private static final long STALL_NANOS = Duration.ofMillis(100).toNanos();

  @Override
  public Function<KeyedRandom, Scenario> from(
      ScenarioWithResult sample, RunTrace trace, ShrinkCandidateRunner runner) {
    Scenario scenario = sample.scenario();
    List<Function<KeyedRandom, Scenario>> changes = new ArrayList<>();
    changes.add(random -> scenario);
    for (List<Scenario> simpler : simplifications(scenario, runner.protocols())) {
      if (!simpler.isEmpty()) {
        changes.add(random -> RandomShrinkChoices.of(simpler, random));
      }
    }
    List<RunTrace.Message> lost =
        trace.messages().stream()
            .filter(
                message -> message.latency() > STALL_NANOS && !message.from().equals(message.to()))
            .filter(message -> message.time() < scenario.duration().toNanos())
            .toList();
    Scenario reliable = settings.withDefaultNetwork(scenario);
    if (!lost.isEmpty() && !reliable.equals(scenario)) {
      changes.add(random -> isolating(reliable, RandomShrinkChoices.of(lost, random), random));
    }
    return random -> reseeded(RandomShrinkChoices.of(changes, random).apply(random), random);
  }

  static Scenario reseeded(Scenario scenario, KeyedRandom random) {
    return scenario.edited(draft -> {
      draft.seed = 1L + random.nextInt(SEEDS);
      // A shrunk run ends right after its violation, which another seed may delay.
      draft.duration = draft.duration.plus(draft.duration.dividedBy(4));
    });
  }

  private List<List<Scenario>> simplifications(Scenario scenario, Protocols protocols) {
    if (ScenarioEditor.entries(scenario) > MAX_ENTRIES) {
      return List.of(settings.simpler(scenario), ServerCountShrinker.withFirstServers(scenario));
    }
    return List.of(
        withoutOneEntry(scenario),
        settings.simpler(scenario),
        OperationSimplifier.simpler(scenario, protocols),
        ServerCountShrinker.withFirstServers(scenario));
  }

  private static List<Scenario> withoutOneEntry(Scenario scenario) {
    return Stream.concat(
            withoutOne(ScenarioEditor.actions(scenario))
                .map(left -> ScenarioEditor.withActions(scenario, left)),
            withoutOne(scenario.operations())
                .map(left -> ScenarioEditor.withOperations(scenario, left)))
        .toList();
  }

  private static <T> Stream<List<T>> withoutOne(List<T> items) {
    return IntStream.range(0, items.size()).mapToObj(i -> ChunkRemovalPass.without(items, i, 1));
  }

  /** Isolates the sender or receiver of a lost message, which can replace a burst of losses. */
  private static Scenario isolating(Scenario scenario, RunTrace.Message lost, KeyedRandom random) {
    NodeId node = random.nextBoolean() ? lost.from() : lost.to();
    long left = scenario.duration().toNanos() - lost.time();
    FaultAction isolation =
        new FaultAction(
            "isolation-" + random.nextInt(Integer.MAX_VALUE),
            new StartCondition.At(Duration.ofNanos(lost.time())),
            Optional.of(Duration.ofNanos(1 + random.nextLong(left))),
            new Effect.Partition(new Cut.Isolate(new Target.Named(List.of(node)))));
    return ScenarioEditor.withActions(
        scenario,
        Stream.concat(ScenarioEditor.actions(scenario).stream(), Stream.of(isolation)).toList());
  }
}
