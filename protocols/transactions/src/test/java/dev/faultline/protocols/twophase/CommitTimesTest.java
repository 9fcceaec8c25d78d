package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.TxnOperation.Update;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.twophase.system.TwoPhaseProtocol;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * How many messages a commit takes, and how long, as the textbooks have it: messages take 1 ms
 * here, and syncs 0.5 ms.
 */
class CommitTimesTest {
  private static final double LATENCY = 1;
  private static final double SYNC = 0.5;
  private static final int PARTICIPANTS = 3;

  private final List<TraceEntry> trace = new ArrayList<>();

  /** One transaction with a key on each participant, from a client that asks at 0 ms. */
  private CommitTimesTest() {
    List<NodeId> servers =
        IntStream.rangeClosed(1, 1 + PARTICIPANTS).mapToObj(i -> NodeId.of("n" + i)).toList();
    Update update = new Update(List.of(), List.of("k1", "k2", "k3"), "v1");
    RunSettings settings =
        RunSettings.calm(1, Duration.ofSeconds(1), servers)
            .with(
                new WorkloadSettings(
                    "txn",
                    1,
                    Optional.empty(),
                    new WorkloadSettings.Keys(1, WorkloadSettings.Popularity.UNIFORM),
                    new TreeMap<>(),
                    Duration.ofSeconds(1)))
            .replaying(
                List.of(),
                List.of(new PlannedOperation(Duration.ofMillis(10), NodeId.of("c1"), update)))
            .with(HealingPolicy.NONE);
    new Simulation(
            new TwoPhaseProtocol().deploy(TwoPhaseConfig.DEFAULT, servers, Optional.empty()),
            settings,
            Options.DEFAULT.tracing(trace::add))
        .run();
  }

  /** When facts of a class were reported, in milliseconds after the coordinator was asked. */
  private Stream<Double> times(Class<? extends Fact> type) {
    return trace.stream()
        .filter(TraceEntry.Reported.class::isInstance)
        .map(TraceEntry.Reported.class::cast)
        .filter(entry -> type.isInstance(entry.fact()))
        .map(entry -> entry.time() / 1e6 - 10 - LATENCY);
  }

  @Test
  void theDecisionTakesTwoMessagesAndTwoSyncs() {
    assertThat(times(VotedYes.class)).hasSize(PARTICIPANTS).containsOnly(LATENCY + SYNC);
    assertThat(times(Decided.class)).containsExactly(2 * LATENCY + 2 * SYNC);
  }

  @Test
  void aParticipantIsInDoubtForTwoMessagesAndASync() {
    double voted = times(VotedYes.class).findFirst().orElseThrow();
    assertThat(times(Finished.class))
        .hasSize(PARTICIPANTS)
        .containsOnly(voted + 2 * LATENCY + SYNC);
  }

  @Test
  void fourMessagesForEachParticipant() {
    long sent =
        trace.stream()
            .filter(TraceEntry.Sent.class::isInstance)
            .map(TraceEntry.Sent.class::cast)
            .filter(entry -> !entry.from().name().startsWith("c"))
            .filter(entry -> !entry.to().name().startsWith("c"))
            .count();
    assertThat(sent).isEqualTo(4 * PARTICIPANTS);
  }
}
