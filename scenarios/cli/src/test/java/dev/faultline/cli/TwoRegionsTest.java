package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.cli.Shell.Answer;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people are told about balancers in two regions, of which one fails. */
class TwoRegionsTest {
  private static final String SCENARIO =
      """
      duration: 2s
      system:
        protocol: balancer
        nodes: { servers: 8, balancers: 2 }
        config: { health: { check: true } }
      network: { regions: [eu, us], matrix: { eu: { us: 80ms } } }
      workload: { clients: 20, rate: 50/s, timeout: 1s }
      faults: [{ at: 1s, for: 500ms, crash: { target: eu } }]
      """;

  @TempDir private Path folder;

  private Shell shell() {
    return Shell.in(folder);
  }

  private String file() {
    return shell().write("two.yaml", SCENARIO).toString();
  }

  private Answer run(String setting) {
    return shell().run("run", file(), "--no-files", "--set", "system.config." + setting);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          health.check={timeout: 1ms}         | 64 | health.check.timeout: 1ms would eject every server
          health.check={timeout: 50ms}        | 0  | a round trip to them takes 82ms
          balancers.retries=true              | 0  | never retried; set balancers.attemptTimeout
          retries=3                           | 64 | at system.config.clients.retries or system.config.balancers.retries
          balancers.retries.attemptTimeout=1s | 64 | belongs at system.config.balancers.attemptTimeout
          outlier_detection=true              | 64 | did you mean system.config.health.outliers?
          health.checks=true                  | 64 | did you mean 'check'?
          """)
  void aSettingThatCannotWorkGetsOneLine(String setting, int code, String words) {
    Answer answer = run(setting);

    assertThat(answer.complaints()).hasLineCount(1).contains(words);
    assertThat(answer.code()).isEqualTo(code);
  }

  @Test
  void halfOfEachTierMayStopAndTheSummarySaysWhoThatIs() {
    Answer answer = run("balancers={retries: true, attemptTimeout: 300ms}");

    assertThat(answer.complaints()).isEmpty();
    assertThat(answer.out())
        .contains("eu: s1 s3 s5 s7 · b1 · c1 c3 and 8 more")
        .doesNotContain("us:");
  }

  @Tag("system")
  @Test
  void noNetworkIsDrawnOnWhichProbesCannotBeAnswered() {
    Protocols protocols = Protocols.installed();
    Scenario base =
        new ScenarioLoader(protocols)
            .parse(SCENARIO, "two", List.of("fuzz={keep: [system], latency: 20s}"));
    Swarm swarm = new Swarm(protocols);

    assertThat(LongStream.range(0, 6).mapToObj(seed -> swarm.draw(base, seed)))
        .noneMatch(drawn -> drawn.isMisfit(protocols))
        .anyMatch(drawn -> drawn.network().equals(base.network()));
  }

  @Test
  void aSweepWithFaultsNamesItsGoodput() {
    Answer answer =
        shell()
            .run(
                "sweep",
                file(),
                "--vary",
                "system.config.queue=1,9",
                "--seeds",
                "1",
                "--out",
                folder.resolve("out").toString());

    assertThat(answer.out()).contains("sweep.png", "goodput.png");
  }
}
