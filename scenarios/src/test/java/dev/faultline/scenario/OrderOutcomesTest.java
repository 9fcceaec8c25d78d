package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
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
            "system.config.services=[desk, hotel, bank]",
            """
            system.config.steps=[{ do: open, undo: drop, at: desk }, \
            { do: book, undo: cancel, at: hotel, take: 1 room }, \
            { do: charge, at: bank, take: 5 money, of: customer, pivot: true }]\
            """);

    assertThat(result.traffic().answers()).containsOnlyKeys("completed", "timed out at book");
  }

  @Test
  void theFirstSemanticsReportItAsRefusedAndResumeUnasked() {
    assertThat(run("semantics=1").traffic().answers())
        .containsOnlyKeys("completed", "refused by book", "resumed");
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

    assertThat(load(new ScenarioWriter(PROTOCOLS).printBriefly(scenario))).isEqualTo(scenario);
  }

  @Test
  void theWorkloadResumesNothingUnlessAsked() {
    assertThat(load(HOTEL).workload().map(load -> load.mix().get("order")))
        .isEqualTo(Optional.of(Share.ALL));
  }
}
