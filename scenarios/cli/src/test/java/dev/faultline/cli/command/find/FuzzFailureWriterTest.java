package dev.faultline.cli.command.find;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.FailureReplayVerifier;
import dev.faultline.campaign.FailureSignature;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandListener;
import dev.faultline.output.support.ShutdownHandler;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A finding's command is the first that reproduces the failure. */
class FuzzFailureWriterTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final SeedRun FAILED =
      new SeedRunner(PROTOCOLS)
          .run(
              new ScenarioLoader(PROTOCOLS)
                  .load(Path.of("../library/raft/flaw-r13-match-set-back.yaml"), List.of()));
  private static final ShrinkResult MINIMAL =
      new Shrinker(PROTOCOLS, "9.9", ShrinkLimits.USUAL.withRuns(10))
          .shrink(FAILED.scenario())
          .orElseThrow();

  private final StringWriter err = new StringWriter();

  @TempDir private Path out;

  @Test
  void filesThatReproduceTheFailureGiveNoWarning() throws IOException {
    assertThat(write(FAILED, MINIMAL).replay()).endsWith("minimal.yaml");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void aMinimalScenarioThatDoesNotLoadIsReplacedByTheRecording() throws IOException {
    Finding finding =
        write(FAILED, minimalWith(MINIMAL.scenario().edited(draft -> draft.name = "not a name")));

    assertThat(finding.replay()).endsWith("found.yaml");
    assertThat(finding.steps()).isEmpty();
    assertThat(finding.folder().resolve("minimal.yaml")).doesNotExist();
    assertThat(err.toString()).contains("shrunk scenario is discarded, because it does not load");
  }

  @Test
  void theSeedIsRepeatedIfNoFileReproducesTheFailure() throws IOException {
    SeedRun unrepeatable = new SeedRun(fixed(FAILED.scenario()), FAILED.result(), FAILED.census());

    Finding finding = write(unrepeatable, minimalWith(fixed(MINIMAL.scenario())));

    assertThat(finding.replay()).isEqualTo("fuzz --seeds " + FAILED.seed());
    assertThat(Files.readString(finding.folder().resolve("failure.txt"))).doesNotContain(".yaml");
    assertThat(err.toString())
        .contains("is discarded, because it violates no check")
        .contains("no command for found.yaml is shown, because it violates no check");
  }

  @Test
  void aRecordingWithAnotherFingerprintDoesNotReproduceTheFailure() throws IOException {
    Path found = write(FAILED, MINIMAL).folder().resolve("found.yaml");
    String fingerprint = HexFormat.of().toHexDigits(FAILED.result().fingerprint());
    Files.writeString(found, Files.readString(found).replace(fingerprint, "f".repeat(16)));

    assertThat(
            new FailureReplayVerifier(PROTOCOLS, Duration.ofMinutes(1))
                .problem(found, FAILED.result()))
        .hasValue("replays with another fingerprint");
  }

  private static Scenario fixed(Scenario scenario) {
    return scenario.edited(draft -> draft.system = draft.system.withFlaw(Optional.empty()));
  }

  private static ShrinkResult minimalWith(Scenario scenario) {
    return new ShrinkResult(
        MINIMAL.before(),
        MINIMAL.after(),
        scenario,
        MINIMAL.result(),
        MINIMAL.steps(),
        MINIMAL.runs(),
        MINIMAL.end());
  }

  private Finding write(SeedRun run, ShrinkResult minimal) throws IOException {
    FailureSignature shape = FailureSignature.of(run.violation().orElseThrow());
    FailureGroup group = new FailureGroup(shape, 1, List.of(run.seed()), run, "group");
    try (CampaignFolder folder = CampaignFolder.open(out, "example")) {
      return new FuzzFailureWriter(
              environment(),
              new ClassPathOption(),
              PROTOCOLS,
              FAILED.scenario(),
              folder,
              new FailureReplayVerifier(PROTOCOLS, Duration.ofMinutes(1)),
              seed -> "fuzz --seeds " + seed)
          .write(group, Optional.of(minimal));
    }
  }

  private CliEnvironment environment() {
    return new CliEnvironment(
        InputStream.nullInputStream(),
        new PrintWriter(new StringWriter()),
        new PrintWriter(err),
        new TerminalStyle(false, true),
        false,
        Optional.empty(),
        out,
        "faultline",
        "9.9",
        Map.of(),
        new ShutdownHandler(),
        CommandListener.NONE);
  }
}
