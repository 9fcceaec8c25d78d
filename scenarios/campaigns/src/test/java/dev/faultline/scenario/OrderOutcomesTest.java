package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.Violation;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.ClientStatistics;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Semantics;
import dev.faultline.values.Share;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How orders end for their customers, in every protocol that runs a business. */
class OrderOutcomesTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  /** No step ever refuses. */
  private static final String HOTEL =
      """
      duration: 8s
      system:
        protocol: saga
        nodes: 3
        config:
          services: [hotel, bank]
          opening: 100000
          steps:
            - { do: book, undo: cancel, at: hotel, take: 1 room }
            - { do: charge, at: bank, take: 5 money, of: customer, pivot: true }
      workload: { service: orders, clients: 100, rate: 20/s, timeout: 30s }
      faults:
        - { at: 1s, for: 4s, crash: { target: hotel } }
      """;

  private static Scenario load(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "orders", List.of(overrides));
  }

  private static RunResult run(String... overrides) {
    return new SeedRunner(PROTOCOLS).run(load(HOTEL, overrides)).result();
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events", "try-confirm-cancel"})
  void anOrderThatWaitedForAServiceIsNotReportedAsRefused(String protocol) {
    // A choreography takes orders at the service of the first step.
    RunResult result =
        run(
            "system.protocol=" + protocol,
            "system.nodes=4",
            "workload.open=unlimited",
            "system.config.services=[desk, hotel, bank]",
            """
            system.config.steps=[{ do: open, undo: drop, at: desk }, \
            { do: book, undo: cancel, at: hotel, take: 1 room }, \
            { do: charge, at: bank, take: 5 money, of: customer, pivot: true }]\
            """,
            "checks=[{ outcomes: { compensated: \"< 1%\" } }]");

    assertThat(result.traffic().answers()).containsOnlyKeys("completed", "timed out at book");
    assertThat(result.traffic().classes().of(OperationClass.TIMED_OUT))
        .isEqualTo(result.traffic().answers().get("timed out at book"));
    assertThat(result.violations()).hasSize(1);
    assertOneOutageWhileTheServiceIsDown(result);
  }

  private static void assertOneOutageWhileTheServiceIsDown(RunResult result) {
    assertThat(result.traffic().availability().outages())
        .singleElement()
        .satisfies(outage -> {
          assertThat(outage.from() / 1e9).isCloseTo(1, within(0.4));
          assertThat(outage.to() / 1e9).isCloseTo(5, within(0.4));
        });
  }

  @Test
  void ordersThatTimedOutBreakTheGatesOnAvailabilityAndLostRequests() {
    RunResult result =
        run("checks=[saga, { availability: { atLeast: 99.9% } }, { requestsLost: \"< 1\" }]");

    assertThat(result.violations())
        .map(Violation::check)
        .containsExactlyInAnyOrder("availability", "requestsLost");
  }

  @Test
  void ordersThatAreSetAsideAreFailures() {
    RunResult result =
        run(
            "faults=[]",
            "system.config.steps[0].sticks=100%",
            "system.config.steps[1].refuses=30%",
            "checks=[saga, { availability: { atLeast: 99.9% } }, { outcomes: { setAside: \"<= 0\" } }]");

    assertThat(result.traffic().answers()).containsOnlyKeys("completed", "set aside at book");
    assertThat(result.traffic().classes().of(OperationClass.FAILED))
        .isEqualTo(result.traffic().answers().get("set aside at book"));
    assertThat(result.violations()).map(Violation::check).hasSize(2).contains("availability");
  }

  @Test
  void refusalsByAnEarlierStepNeitherSplitAnOutageNorRaiseAvailability() {
    String bankDown = "faults[0].crash.target=bank";
    String load =
        "workload={ service: orders, clients: 4, rate: 100/s, open: unlimited, timeout: 2s }";
    RunResult plain = run(bankDown, load);
    RunResult refusing = run(bankDown, load, "system.config.steps[0].refuses=50%");

    assertOneOutageWhileTheServiceIsDown(refusing);
    // Half of the orders remain, so the share varies by chance.
    assertThat(refusing.traffic().availability().share())
        .isCloseTo(plain.traffic().availability().share(), within(0.06));
  }

  @Test
  void aCommitProtocolRefusesOnlyForLackOfGoods() {
    String shop =
        """
        duration: 4s
        system: { protocol: two-phase-commit, nodes: 5 }
        workload: { service: orders, clients: 40, rate: 20/s, keys: { count: 50 }, timeout: 30s }
        faults: [{ at: 1s, for: 2s, crash: { target: n4 } }]
        """;
    SeedRunner runner = new SeedRunner(PROTOCOLS);
    ClientStatistics stocked = runner.run(load(shop)).result().traffic();
    ClientStatistics soldOut =
        runner.run(load(shop, "faults=[]", "workload.keys.count=1")).result().traffic();

    assertThat(stocked.answers()).containsOnlyKeys("completed");
    assertThat(soldOut.classes().of(OperationClass.REFUSED)).isPositive();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "semantics=1",
        "semantics=2",
        "semantics=1 & workload.mix={ order: 100%, resume: 0% }",
        "semantics=2 & workload.mix={ order: 98%, resume: 2% }"
      })
  void theBriefFormKeepsTheMix(String settings) {
    Scenario scenario = load(HOTEL, settings.split(" & "));

    assertThat(load(new ScenarioWriter(PROTOCOLS).printBriefly(scenario)))
        .isEqualTo(scenario.edited(draft -> draft.semantics = Semantics.CURRENT));
  }

  @Test
  void campaignsStillDrawResume() {
    Swarm swarm = new Swarm(PROTOCOLS);
    Scenario base = load("system: { protocol: saga }");

    assertThat(LongStream.rangeClosed(1, 10).mapToObj(seed -> swarm.draw(base, seed)))
        .map(drawn -> drawn.workload().orElseThrow().mix().getOrDefault("resume", Share.NONE))
        .anyMatch(share -> !share.isNone());
  }

  @Test
  void theWorkloadResumesNothingUnlessAsked() {
    assertThat(load(HOTEL).workload().orElseThrow().mix()).containsEntry("order", Share.ALL);
  }
}
