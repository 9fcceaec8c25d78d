package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.THROWING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.record.AtomicDirectoryWriter;
import dev.faultline.output.support.InterruptHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What a campaign writes for people, programs and build servers, and where it cannot. */
@Tag("system")
class CampaignReportsTest extends Fuzzing {
  @Test
  void jsonIsOneDocumentAndNothingElse() {
    Answer answer =
        fuzz(shell.scenario(FORGETTING, CALM), "--seeds", "12", "--no-shrink", "--json");

    JsonNode campaign = campaign(answer);
    assertThat(campaign.get("scenario").stringValue()).isEqualTo("forgetting");
    assertThat(campaign.get("verdict").stringValue()).isEqualTo("violation");
    assertThat(campaign.get("asExpected").booleanValue()).isFalse();
    assertThat(campaign.get("end").stringValue()).isEqualTo("all-seeds");
    assertThat(campaign.at("/seeds/run").longValue()).isEqualTo(12);
    assertThat(campaign.at("/findings/0/kind").stringValue()).isEqualTo("failure");
    assertThat(campaign.at("/findings/0/check").stringValue()).isEqualTo("probe/versions-grow");
    assertThat(campaign.at("/findings/0/replay").stringValue()).startsWith("./faultline replay ");
    assertThat(campaign.at("/coverage/facts/Wrote").longValue()).isPositive();
  }

  @Test
  void buildServersGetTheirReports() {
    Path xml = folder.resolve("reports/fuzz.xml");
    Path summary = folder.resolve("summary.md");
    shell.write("summary.md", "before\n");

    Answer answer =
        shell
            .knowing(Map.of("GITHUB_ACTIONS", "true", "GITHUB_STEP_SUMMARY", summary.toString()))
            .probe(
                "fuzz",
                shell.scenario(FORGETTING, CALM),
                "--seeds",
                "2",
                "--no-shrink",
                "--no-canary",
                "--out",
                folder.resolve("out").toString(),
                "--junit-xml",
                xml.toString());

    assertThat(Shell.read(xml)).contains("<testsuite name=\"forgetting\"", "<failure ");
    assertThat(answer.err()).startsWith("::error title=forgetting%3A probe/versions-grow::");
    assertThat(Shell.read(summary)).startsWith("before\n### ❌ violation: forgetting\n");
  }

  @Test
  void theReportIsThereAfterEachCampaignAndNotBefore() {
    Path xml = earlierReport("fuzz.xml");
    Path throwing = shell.scenario(THROWING, CALM);
    List<String> reports = new ArrayList<>();
    InterruptHandler watching =
        new InterruptHandler() {
          @Override
          public void listen() {}

          @Override
          public boolean happened() {
            reports.add(Files.exists(xml) ? Shell.read(xml) : "none");
            return false;
          }
        };

    fuzz(
        shell.with(watching),
        shell.scenario(SOUND, CALM),
        throwing.toString(),
        "--seeds=2",
        "--junit-xml=" + xml);

    assertThat(reports.getFirst()).isEqualTo("none");
    assertThat(reports.getLast()).contains("\"sound\"").doesNotContain("\"throwing\"");
    assertThat(Shell.read(xml)).contains("\"sound\"", "\"throwing\"");
  }

  @Test
  void aReportGoesWhereALinkLeads() throws IOException {
    Path real = earlierReport("reports/fuzz.xml");
    Path link = Files.createSymbolicLink(folder.resolve("fuzz.xml"), real);

    fuzz(shell.scenario(SOUND, CALM), "--seeds", "2", "--junit-xml", link.toString());

    assertThat(link).isSymbolicLink();
    assertThat(Shell.read(real)).contains("<testsuite name=\"sound\"");
  }

  @Test
  void whatCouldNotBeWrittenIsRunAgainAfterTheSeedsThatItWasLearntFrom() {
    InterruptHandler inTheWay =
        new InterruptHandler() {
          private boolean begun;

          @Override
          public void listen() {}

          @Override
          public boolean happened() {
            if (begun) {
              putAFileInThePlaceOf(folder.resolve("out/forgetting/fuzz"));
            }
            begun = true;
            return false;
          }
        };
    // At the lower rate there is no fifth write to forget.
    String rates = "duration: 1s, rate: { oneOf: [0.1/s, 100/s] }";
    Path scenario =
        shell.scenario(FORGETTING, "fuzz: { keep: [system, network], faults: [], " + rates + " }");

    int passing =
        IntStream.range(2, 60)
            .filter(seed ->
                shell.probe("run", scenario, "--swarm", "--seed=" + seed, "--no-files").code() != 1)
            .findFirst()
            .orElseThrow();

    Answer answer =
        fuzz(shell.with(inTheWay), scenario, "--seeds", passing + "..80", "--strategy", "coverage");

    assertThat(answer.code()).isEqualTo(70);
    assertThat(answer.out())
        .contains("replay        ./faultline fuzz " + scenario + " --seeds " + passing + "..")
        .doesNotContain(" --seeds " + passing + ".." + passing + " ");
  }

  private static void putAFileInThePlaceOf(Path place) {
    try {
      if (Files.isDirectory(place)) {
        AtomicDirectoryWriter.delete(place);
        Files.createFile(place);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void oneCampaignAtATimeHasAFolder() throws IOException {
    Path scenario = shell.scenario(SOUND, CALM);
    try (CampaignFolder taken = CampaignFolder.open(folder.resolve("out"), "sound")) {
      Answer answer = fuzz(scenario, "--seeds", "2");

      assertThat(answer.code()).isEqualTo(70);
      assertThat(answer.err())
          .isEqualTo("faultline: another campaign is writing to " + taken.path() + "\n");
      Answer second = fuzz(shell.scenario(THROWING, CALM), scenario.toString(), "--seeds", "2");
      assertThat(second.code()).isEqualTo(70);
      assertThat(second.out()).isEmpty();
    }
    assertThat(fuzz(scenario, "--seeds", "2").code()).isZero();
  }

  @Test
  void aPlaceThatCannotBeWrittenIsToldBeforeAnythingIsRun() {
    shell.write("out", "a file where the results should go");

    Answer answer = fuzz(shell.scenario(SOUND, CALM));

    assertThat(answer.code()).isEqualTo(70);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err()).startsWith("faultline: ").hasLineCount(1);
  }

  private Path earlierReport(String name) {
    Path report = shell.write(name, "");
    fuzz(shell.scenario(THROWING, CALM), "--seeds=1", "--no-files", "--junit-xml=" + report);
    assertThat(report).isNotEmptyFile();
    return report;
  }
}
