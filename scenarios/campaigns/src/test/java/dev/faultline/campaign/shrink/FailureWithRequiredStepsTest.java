package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.shrink.MessageDeliveryPruner.Order;
import org.junit.jupiter.api.Test;

class FailureWithRequiredStepsTest {
  @Test
  void repeatedRequestsAreDroppedAlthoughALaterAnswerIsNeeded() {
    ScenarioWithResult sample =
        Failing.run(
            Failing.text(
                """
                seed: 830
                duration: 2s
                system:
                  protocol: mapreduce
                  nodes: { workers: 3, masters: 1, resourcemanagers: 1, namenodes: 1, journalnodes: 1 }
                  config: { job: { input: 70kB }, hdfs: { "dfs.blocksize": 10kB } }
                  flaw: J02
                workload: { clients: 1, rate: 16.8/m, keys: { count: 4, distribution: zipf }, timeout: 220s }
                operations:
                  - { at: 0s, client: c1, submit: {} }
                checks: [mapreduce/correct-output]
                """));
    ShrinkCandidateRunner runner =
        Failing.runner(sample, candidate -> candidate.seed() == sample.scenario().seed());
    MessageDeliveryPruner backwards =
        MessageDeliveryPruner.firstRound(sample, Order.LAST_FIRST, runner);
    backwards.finish();

    assertThat(FailureWithRequiredSteps.underBestSeed(sample, runner).steps())
        .hasSizeLessThan(backwards.steps().size() * 9 / 10);
  }
}
