package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.LOOPING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.THROWING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The regression corpus: failures of earlier campaigns, run once more. */
@Tag("system")
class EarlierFailuresTest extends Fuzzing {
  @Test
  void anEarlierFailureThatCannotBeReadIsNoPass() throws IOException {
    Path scenario = shell.scenario(SOUND, CALM);
    Path graveyard = folder.resolve("out/sound/fuzz/graveyard");
    Files.createDirectories(graveyard);
    Files.writeString(graveyard.resolve("bad.yaml"), "seed: many\n");

    Answer answer = fuzz(scenario, "--seeds", "2");

    assertThat(answer.code()).isEqualTo(2);
    assertThat(answer.out()).startsWith("UNDECIDED");
    assertThat(answer.out().replaceAll("\\s+", " ")).contains("bad.yaml:1:");
  }

  @Test
  void theEarlierFailuresAreRunFirstAndShouldBeGone() {
    Path scenario = shell.scenario(FORGETTING, CALM);
    fuzz(scenario, "--seeds", "3");
    Path group = only("forgetting", "probe-versions-grow-");
    Path grave = group.resolveSibling("graveyard").resolve(group.getFileName());

    Answer again = fuzz(scenario, "--seeds", "3");

    assertThat(again.out())
        .contains("still fails   probe/versions-grow: ", grave.resolve("minimal.yaml").toString());
    Answer mended = fuzz(scenario, "--seeds", "3", "--set", "system.config.behaviour=sound");
    assertThat(mended.code()).isEqualTo(1);
    assertThat(grave).isDirectory();
    assertThat(group).doesNotExist();
  }

  @Test
  void anEarlierFailureWithASettingThatIsStillDrawnGetsACommandThatRetestsIt() {
    Path scenario =
        shell.scenario(
            THROWING,
            "fuzz: { keep: [network], faults: [], config: { behaviour: { oneOf: [sound, throwing] } } }");
    String fix = "system.config.behaviour=sound";
    assertThat(fuzz(scenario, "--seeds=1").out()).doesNotContain("moved");
    Path group = only("throwing", "exception-");
    Path stored = group.resolveSibling("graveyard").resolve(group.getFileName());
    Path minimal = stored.resolve("minimal.yaml");

    Answer fixed = fuzz(scenario, "--seeds=1", "--set", fix, "--set=seed=9");
    Answer same = fuzz(scenario, "--seeds=1", "--set=system.config.behaviour=throwing");

    assertThat(fixed.out())
        .contains("differ from this campaign's --set", "failure is now in", stored + "\n")
        .contains("a pass does not prove a fix")
        .containsPattern("retest +\\S+ run \\Q" + minimal + " --set " + fix + " --classpath");
    assertThat(shell.probe("run", minimal, "--set", fix, "--no-files").code()).isZero();
    assertThat(same.out()).contains("still fails").doesNotContain("retest", "moved");
  }

  @Test
  void anEarlierFailureFollowsAFixOfTheSettingsAndItsReversal() {
    String broken = Shell.read(shell.scenario(THROWING, CALM));
    Path scenario = shell.write("case.yaml", broken);
    fuzz(scenario, "--seeds=1", "--no-shrink");

    Answer overridden = fuzz(scenario, "--seeds=1", "--set=system.config.behaviour=sound");
    assertThat(overridden.code()).isZero();
    assertThat(overridden.out()).containsIgnoringWhitespaces("has another system.config.behaviour");

    shell.write("case.yaml", broken.replace("behaviour: throwing", "behaviour: sound"));
    assertThat(fuzz(scenario, "--seeds=1").code()).isZero();

    shell.write("case.yaml", broken);
    assertThat(fuzz(scenario, "--seeds=1", "--no-shrink").out()).contains("still fails");
  }

  @Test
  void anotherFlawGetsARetestToo() {
    Path scenario = shell.write("case.yaml", "name: case\nsystem: { protocol: raft, nodes: 1 }\n");
    Path stored =
        shell.write(
            "out/case/fuzz/graveyard/slow.yaml",
            """
            duration: 1s
            system: { protocol: raft, nodes: 1 }
            workload: { clients: 1 }
            checks: [{ latency: { p99: "< 1us" } }]
            """);

    assertThat(fuzz(scenario, "--seeds=1", "--set=system.flaw=R04").out())
        .containsPattern("retest +\\S+ run \\Q" + stored + " --set system.flaw=R04");
  }

  @Test
  void overridesThatCannotFixTheSystemGetNoRetest() {
    Path scenario = shell.scenario(THROWING, CALM);
    String[] options = {"--seeds=1", "--set=system.nodes=5", "--set=network.latency=7ms"};
    fuzz(scenario, options);

    assertThat(fuzz(scenario, options).out()).contains("still fails").doesNotContain("retest");
  }

  @Test
  void theRecordingIsRunInPlaceOfAMinimalScenarioThatDoesNotLoad() throws IOException {
    Path scenario = shell.scenario(FORGETTING, CALM);
    fuzz(scenario, "--seeds", "1", "--no-shrink");
    Path group = only("forgetting", "probe-versions-grow-");
    Files.writeString(group.resolve("minimal.yaml"), "seed: many\n");
    Path recording =
        group.resolveSibling("graveyard").resolve(group.getFileName()).resolve("found.yaml");

    Answer again = fuzz(scenario, "--seeds", "1", "--no-shrink");

    assertThat(again.err()).contains("found.yaml is run instead of ");
    assertThat(again.out()).contains("still fails", recording.toString());
    assertThat(recording.resolveSibling("failure.txt")).content().contains("replay " + recording);
  }

  @Test
  void anEarlierFailureThatIsGoneIsNone() throws IOException {
    Path scenario = shell.scenario(SOUND, CALM);
    Path graveyard = folder.resolve("out/sound/fuzz/graveyard");
    Files.createDirectories(graveyard);
    Files.copy(scenario, graveyard.resolve("old.yaml"));
    Files.writeString(graveyard.resolve("notes.txt"), "not a scenario");

    Answer answer = fuzz(scenario, "--seeds", "3");

    assertThat(answer.code()).isZero();
    assertThat(answer.out()).contains("regression corpus: 1 of 1 no longer fail");
  }

  @Test
  void anEarlierFailureThatHangsIsAFindingAndTheCampaignGoesOn() throws IOException {
    Path scenario = shell.scenario(SOUND, CALM);
    Path graveyard = Files.createDirectories(folder.resolve("out/sound/fuzz/graveyard"));
    Files.copy(shell.scenario(LOOPING), graveyard.resolve("a-hang.yaml"));
    Files.copy(shell.scenario(THROWING), graveyard.resolve("b-failure.yaml"));

    Answer answer = fuzz(scenario, "--seeds", "3", "--jobs", "1", "--hang-after", "200ms");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out())
        .contains("seeds         3 passed")
        .containsPattern("still fails +hang: a handler of seed 1 never returned")
        .contains("b-failure.yaml");
  }

  @Test
  void theGraveyardSharesTheTimeOfTheCampaign() throws IOException {
    Path scenario = shell.scenario(SOUND, CALM);
    Path graveyard = Files.createDirectories(folder.resolve("out/sound/fuzz/graveyard"));
    Files.copy(shell.scenario(LOOPING), graveyard.resolve("a-hang.yaml"));
    Files.copy(scenario, graveyard.resolve("b-late.yaml"));

    Answer answer =
        fuzz(scenario, "--time", "1s", "--jobs", "1", "--hang-after", "1100ms", "--json");

    JsonNode campaign = campaign(answer);
    assertThat(campaign.get("end").stringValue()).isEqualTo("time-up");
    assertThat(campaign.at("/notes/0").stringValue())
        .isEqualTo("regression corpus: 1 of 2 were not run");
    // Its time was up when it began, so nothing came after the first generation.
    assertThat(campaign.at("/seeds/run").longValue()).isLessThanOrEqualTo(128);
  }

  @Test
  void anEarlierFailureOfAnotherKindIsNeverAsExpected() throws IOException {
    Path scenario = shell.scenario(THROWING, CALM, "expect: { violation: exception }");
    String[] options = {"--seeds", "2", "--no-shrink"};
    assertThat(fuzz(scenario, options).code()).isZero();
    assertThat(fuzz(scenario, options).out()).startsWith("VIOLATION, as").contains("still fails");

    Path graveyard = folder.resolve("out/throwing/fuzz/graveyard");
    Files.copy(shell.scenario(FORGETTING), graveyard.resolve("other.yaml"));

    assertThat(fuzz(scenario, options).code()).isEqualTo(1);
  }
}
