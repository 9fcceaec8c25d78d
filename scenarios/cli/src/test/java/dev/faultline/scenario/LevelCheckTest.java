package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.output.record.ResultJson;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.LockingTestProtocol;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scenarios bound numbers that nodes report over time, and results tell them. */
class LevelCheckTest {
  /** The lock of the first write is lost and freed after 300 ms. */
  private static final String LOST =
      """
      duration: 1s
      system: { protocol: locks, config: { lease: 300ms } }
      operations:
        - { at: 100ms, client: c1, write: { value: a } }
        - { at: 200ms, client: c2, write: { value: b } }
      faults: [{ at: 0s, drop: { message: Free } }]
      checks:
        - { level: { held: { most: "< 2" } } }
        - { level: { held: { lasts: "<= 300ms" } } }
        - { level: { queue: { most: "< 2" } } }
      """;

  private final Protocols protocols = Protocols.of(List.of(new LockingTestProtocol()));

  @Test
  void eachLimitIsACheck() {
    assertThat(run().checks())
        .filteredOn(check -> check.name().startsWith("level."))
        .extracting(CheckResult::name, CheckResult::verdict, check -> check.why().orElseThrow())
        .containsExactly(
            tuple("level.held.most", Verdict.VIOLATION, "held is at most 2, expected < 2"),
            tuple("level.held.lasts", Verdict.PASS, "held is above 0 for 300ms from 101ms"),
            tuple("level.queue.most", Verdict.UNDECIDED, "no node reported queue, only held"));
  }

  @Test
  void theResultForProgramsHasThem() {
    String json = ResultJson.of(new CompletedRun(scenario(), run(), List.of(), false, 0), "", "");

    assertThat(json.replaceAll("\\s", ""))
        .contains("\"levels\":[{\"name\":\"held\",\"most\":2,\"longestMillis\":300}]");
  }

  private RunResult run() {
    PreparedRun run = scenario().prepare(protocols);
    return new Simulation(run.deployment(), run.settings(), run.options()).run();
  }

  private Scenario scenario() {
    return new ScenarioLoader(protocols).parse(LOST, "locks.yaml", List.of());
  }
}
