package dev.faultline.protocols.mapreduce.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

/** No stored run has enough transfers on one link for semantics 7 to group them. */
class CrowdedUplinkTest {
  private static final String SCENARIO =
      """
      semantics: 6
      seed: 1
      duration: 4m
      system:
        protocol: mapreduce
        nodes: 20
        config:
          job: { input: 4GiB, mapreduce.job.reduces: 20, map: { outputRatio: 0.2 } }
          hadoop: { mapreduce.reduce.shuffle.parallelcopies: 20 }
      network:
        racks: { r1: [n1..n10], r2: [n11..n20], others: [a1, a2, y1, m1, m2, j1, j2, j3] }
        nodeBandwidth: 1Gbit/s
        rackBandwidth: 100Mbit/s
      operations: [{ at: 0s, client: c1, submit: {} }]
      """;

  @Test
  void earlierSemanticsKeepTheirFingerprint() {
    RunResult result = Scenarios.runPassing(Scenarios.parse(SCENARIO));
    assertThat(result.fingerprint()).isEqualTo(0x7a1a111ea1093301L);
  }
}
