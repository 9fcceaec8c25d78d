package dev.faultline.protocols.leaderless.scenarios;

import static dev.faultline.protocols.leaderless.scenarios.StoreRun.CONFIG;
import static dev.faultline.protocols.leaderless.scenarios.StoreRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.simulation.RunResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's table: under the same faults, each configuration keeps its promise and no more. */
@Tag("system")
class PromisesTableTest {
  private static final String QUORUM = "readConsistency: QUORUM, writeConsistency: QUORUM";
  private static final String INVARIANT = "quorum-store/";

  @ParameterizedTest(name = "{0}: {2}, but not {3}")
  @CsvSource(
      delimiter = '|',
      value = {
        "repairInterval: 1s | put | eventual | read-your-writes",
        "repairInterval: 1s | put | quorum-store/replicas-converge | quorum-store/reads-see-writes",
        QUORUM
            + ", read_repair: NONE | put | quorum-store/reads-see-writes | quorum-store/monotonic-quorum-reads",
        QUORUM + " | put | quorum-store/monotonic-quorum-reads | linearizable",
        "readConsistency: ALL, writeConsistency: ALL | append | quorum-store/monotonic-quorum-reads | quorum-store/no-lost-updates",
        "mode: dynamo | append | quorum-store/no-lost-updates | quorum-store/reads-see-writes",
        "mode: dynamo | append | eventual | read-your-writes",
        "mode: dynamo, sloppyQuorum: false | put | quorum-store/reads-see-writes | quorum-store/monotonic-quorum-reads"
      })
  void keepsOneGuaranteeAndBreaksTheNext(String config, String write, String kept, String broken) {
    for (int seed = 1; seed <= 10; seed++) {
      RunResult keeping = demand(config, write, kept, seed);
      assertThat(keeping.verdict())
          .as("%s %s", keeping.violations(), keeping.undecided())
          .isEqualTo(Verdict.PASS);
      if (demand(config, write, broken, seed).violations().stream()
          .map(Violation::check)
          .anyMatch(broken::equals)) {
        return;
      }
    }
    throw new AssertionError("no seed violates " + broken);
  }

  @Test
  void localQuorumsSeeOnlyTheWritesOfTheirRegion() {
    String require = CONFIG + "require=[reads-see-writes]";
    run(
        "local-quorum",
        require,
        "duration=22s",
        "network.regions={eu: [n1, n2, n3, c1, c2, c3, c4], us: [n4, n5, n6]}");
    run("local-quorum", require, "duration=22s", CONFIG + "writeConsistency=EACH_QUORUM");
    assertThat(StoreRun.simulate("local-quorum", List.of(require)).violations())
        .map(Violation::check)
        .contains(INVARIANT + "reads-see-writes");
  }

  /** Runs with contention, slow replica writes, skewed clocks and two partitions. */
  private static RunResult demand(String config, String write, String check, int seed) {
    String required = check.startsWith(INVARIANT) ? check.substring(INVARIANT.length()) : "";
    return StoreRun.simulate(
        "sloppy-quorum",
        List.of(
            "seed=" + seed,
            "duration=6s",
            "system.config={commitlog_sync: batch, require: [" + required + "], " + config + "}",
            "network.delays=[{messages: [ReplicaWrite], by: {exponential: {mean: 50ms}}}]",
            "clocks={offset: 100ms}",
            "workload={clients: 4, open: 1, think: 10ms, keys: {count: 2}, mix: {get: 80%, "
                + write
                + ": 20%}}",
            """
            faults=[{at: 3s, for: 1500ms, partition: [[n1, n2, n3, c1, c2], [n4, n5, n6, c3, c4]]},
              {at: 4500ms, partition: [[n1, n2, n3, c3, c4], [n4, n5, n6, c1, c2]]}]\
            """,
            "checks=[quorum-store" + (required.isEmpty() ? ", " + check : "") + "]"));
  }
}
