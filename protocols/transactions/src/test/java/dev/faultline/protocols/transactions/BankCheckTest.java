package dev.faultline.protocols.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Linearizability;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.transactions.BankOperation.Audit;
import dev.faultline.protocols.transactions.BankOperation.Transfer;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BankCheckTest {
  private static final String SHARD_DOWN =
      """
      duration: 8s
      system: { protocol: two-phase-commit, nodes: 5 }
      workload: { service: bank, clients: 8, rate: 250/s, open: unlimited, keys: { count: 1000 } }
      faults: [{ at: 2s, for: 4s, crash: { target: n4 } }]
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workload.mix={ transfer: 100% }",
        "system.protocol=three-phase-commit",
        "system.config={ coordinator: raft, isolation: snapshot-isolation }",
        "network={ latency: 1ms..200ms }"
      })
  void decidesThousandsOfOperationsWithManyUnknownOutcomes(String variant) {
    RunResult run = Scenarios.runPassing(Scenarios.parse(SHARD_DOWN, variant));

    assertThat(run.history())
        .hasSizeGreaterThan(1_500)
        .filteredOn(operation -> operation.outcome() instanceof Outcome.Unknown)
        .hasSizeGreaterThan(200);
  }

  @Test
  void anAuditThatSeesHalfOfATransferIsStillFound() {
    String scenario =
        """
        duration: 2s
        system: { protocol: two-phase-commit, nodes: 4, config: { isolation: read-committed } }
        network: { latency: 1ms..10ms }
        workload: { service: bank, clients: 4, keys: { count: 3 } }
        checks: [linearizable]
        """;

    assertThat(Scenarios.run(Scenarios.parse(scenario)).violations())
        .map(Violation::check)
        .containsExactly("linearizable");
  }

  @Test
  void noHintsMakeAHistoryPassThatTheSearchRejects() {
    int accepted = 0;
    int rejected = 0;
    for (int seed = 0; seed < 20_000; seed++) {
      Random random = new Random(seed);
      Map<Long, Long> times = new HashMap<>();
      List<Operation> history = randomHistory(random, times);
      Verdict searched = new Linearizability<>(new BankModel()).check(history).verdict();
      if (BankCheck.isLinearization(history, times)) {
        accepted++;
        assertThat(searched).as("%s at %s", history, times).isEqualTo(Verdict.PASS);
      }
      rejected += searched == Verdict.VIOLATION ? 1 : 0;
    }
    assertThat(accepted).isGreaterThan(200);
    assertThat(rejected).isGreaterThan(200);
  }

  /** Two processes with two operations each, whose times often coincide. */
  private static List<Operation> randomHistory(Random random, Map<Long, Long> times) {
    List<Operation> history = new ArrayList<>();
    for (int process = 0; process < 2; process++) {
      long completed = 0;
      for (int i = 0; i < 2; i++) {
        long id = history.size();
        long invoked = completed + random.nextInt(2);
        completed = invoked + random.nextInt(3);
        times.put(id, invoked + random.nextInt(4) - 1);
        boolean isAudit = random.nextBoolean();
        Record request =
            isAudit
                ? new Audit(List.of("a"))
                : random.nextBoolean() ? new Transfer("a", "b", 60) : new Transfer("b", "a", 60);
        BankResult result =
            isAudit
                ? new BankResult.Balances(List.of(40L + 60 * random.nextInt(3)))
                : new BankResult.Transferred(random.nextInt(4) > 0);
        Outcome<?> outcome =
            switch (random.nextInt(6)) {
              case 0 -> new Outcome.Unknown<>();
              case 1 -> new Outcome.Failed<>("never sent");
              default -> new Outcome.Ok<>(result);
            };
        history.add(
            new Operation(
                id,
                NodeId.of("c" + process),
                process,
                request,
                outcome,
                invoked,
                invoked,
                completed));
      }
    }
    return history;
  }
}
