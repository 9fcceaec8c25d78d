package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.LOOPING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SCATTERING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.record.WrittenPage;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which commands leave a page, and which runs are on it. */
class PagesTest extends Fuzzing {
  private WrittenPage page(String place) throws IOException {
    return WrittenPage.read(folder.resolve("out").resolve(place).resolve(ReportPage.FILE));
  }

  @Test
  @DisplayName("a run has its verdict and the command that replays it on its page")
  void run() throws IOException {
    Answer answer = shell.probe("run", shell.scenario(FORGETTING));
    WrittenPage page = page("forgetting/seed-1");

    assertThat(page.labels()).hasSize(1);
    assertThat(page.run().get("verdict").asString()).isEqualTo("violation");
    assertThat(answer.out())
        .contains("report        " + shell.results("forgetting", 1).resolve(ReportPage.FILE))
        .endsWith("replay        " + page.run().get("replay").asString() + "\n");
    assertThat(page.data().get("program").asString()).isEqualTo("Faultline 9.9+abc1234");
  }

  @Test
  @DisplayName("a run whose code never returns has a page up to there")
  void hang() throws IOException {
    shell.probe("run", shell.scenario(LOOPING), "--hang-after", "300ms");

    WrittenPage page = page("looping/seed-1");
    assertThat(page.run().get("opening").asString()).isEqualTo("exception");
    assertThat(page.run().get("headline").asString()).contains("never returned");
    assertThat(page.run().get("stack").asString()).contains("ProbeProtocol$Server.loop");
  }

  @Tag("system")
  @Test
  @DisplayName("a campaign has its findings on one page, twelve at most")
  void campaign() throws IOException {
    fuzz(shell.scenario(FORGETTING, CALM), "--seeds", "3");
    String finding = only("forgetting", "probe-versions-grow-").getFileName().toString();
    assertThat(page("forgetting/fuzz").labels()).containsExactly(finding);

    fuzz(shell.scenario(SCATTERING, CALM), "--seeds", "20", "--no-shrink");
    assertThat(page("scattering/fuzz").labels()).hasSize(12).doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("the page of a campaign that passes has none of the earlier failures")
  void soundCampaign() throws IOException {
    Path scenario = shell.scenario(FORGETTING, CALM);
    fuzz(scenario, "--seeds", "3", "--no-shrink");
    assertThat(page("forgetting/fuzz").labels()).isNotEmpty();

    fuzz(scenario, "--seeds", "3", "--set", "system.config.behaviour=sound");
    assertThat(page("forgetting/fuzz").labels()).isEmpty();
    assertThat(page("forgetting/fuzz").data().at("/overview/verdict").asString()).isEqualTo("PASS");
  }

  @Test
  @DisplayName("a comparison has a run for each system on its page")
  void comparison() throws IOException {
    Path out = folder.resolve("out");
    shell.probe(
        "compare", shell.scenario(SOUND), "--with", "network.latency=9ms", "--out", out.toString());

    assertThat(page("sound/comparison-seed-1").labels())
        .containsExactly("sound", "with network.latency=9ms");
  }
}
