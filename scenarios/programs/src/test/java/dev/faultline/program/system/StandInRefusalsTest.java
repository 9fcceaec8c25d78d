package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.CampaignVerdict;
import dev.faultline.campaign.SeedOutcomeCounter;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Verdict;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import dev.faultline.program.ProgramRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Share;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class StandInRefusalsTest {
  private static final long SECOND = 1_000_000_000;
  private static final String FAILING_CHECK =
      "system.config.finalCheck={within: 180s, main: " + Fails.class.getName() + "}";

  /** Logs as many refusals as its first argument says, one a second, and may then exit. */
  static final class Refuses {
    public static void main(String[] arguments) throws InterruptedException {
      for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
        Thread.sleep(1_000);
        System.out.println("ERROR unknown in: PROBE HINT: Faultline's stand-in lacks it");
      }
      Thread.sleep(arguments.length > 1 ? 0 : Long.MAX_VALUE);
    }
  }

  public record Fails(List<String> servers)
      implements FinalCheck<Object, Object>, ClientAdapter<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) {
      throw new AssertionError("the job never ran");
    }

    @Override
    public Object invoke(Object operation) throws IOException, InterruptedException {
      Thread.sleep(100);
      throw new IOException("status 500");
    }
  }

  private static RunResult run(String arguments, String... more) {
    String[] overrides =
        Stream.concat(Stream.of("duration=3s", "system.config.args=" + arguments), Stream.of(more))
            .toArray(String[]::new);
    return ProgramRun.once(Refuses.class, overrides).result();
  }

  @Test
  void aFailureAfterARefusalIsUndecidedAndStillShown() {
    RunResult result = run("[1]", FAILING_CHECK);

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.violations()).isEmpty();
    assertThat(result.checks()).noneMatch(check -> check.verdict() == Verdict.VIOLATION);
    assertThat(result.notes().diagnosis()).contains("PROBE", "the job never ran");
    assertThat(result.end()).as("one refusal shortens no wait").isGreaterThan(180 * SECOND);
  }

  @Test
  void refusalsAloneLetARunPass() {
    assertThat(run("[1000]", "duration=60s").verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void refusalsThatGoOnEndTheWait() {
    RunResult result = run("[1000]", FAILING_CHECK);

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.end()).isBetween(11 * SECOND, 14 * SECOND);
  }

  @Test
  void aSystemThatHasNeverWorkedGetsLessTime() {
    RunResult result =
        run(
            "[1000]",
            "system.config.client.main=" + Fails.class.getName(),
            "workload={service: custom, clients: 1, rate: 2/s, mix: {work: 100%}}");

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.end()).isLessThan(6 * SECOND);
  }

  @Test
  void oneSuchSeedKeepsACampaignFromPassing() {
    Protocols protocols = Protocols.installed();
    String text =
        "{duration: 3s, system: {protocol: program, nodes: 1, config: {args: [1, exit], main: %s}}}"
            .formatted(Refuses.class.getName());
    SeedOutcomeCounter seeds = new SeedOutcomeCounter(List.of());
    seeds.add(
        new SeedRunner(protocols)
            .run(new ScenarioLoader(protocols).parse(text, "a.yaml", List.of())));

    assertThat(
            CampaignVerdict.doubts(
                seeds.counts(), seeds.coverage(), seeds.undecided(), new Share(1)))
        .anyMatch(
            doubt -> doubt.startsWith("seed 1 is undecided: the run failed after a stand-in"));
  }
}
