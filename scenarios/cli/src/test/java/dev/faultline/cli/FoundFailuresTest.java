package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.LOOPING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SCATTERING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.STARTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a campaign keeps of the failures that it finds, and how small they become. */
@Tag("system")
class FoundFailuresTest extends Fuzzing {
  @Test
  void aFailureIsKeptMadeSmallAndCanBeReplayed() {
    Answer answer = fuzz(shell.scenario(FORGETTING, CALM), "--seeds", "20");

    assertThat(answer.code()).isEqualTo(1);
    Path group = only("forgetting", "probe-versions-grow-");
    assertThat(answer.out())
        .startsWith("VIOLATION  forgetting  20 seeds in ")
        .contains("probe/versions-grow  at ", "] comes after Wrote[version=")
        .contains("replay        ./faultline run " + group.resolve("minimal.yaml") + " ");
    assertThat(group).isDirectoryContaining("glob:**/{minimal.yaml,found.yaml,failure.txt}");
    assertThat(Shell.read(group.resolve("failure.txt")))
        .contains("] comes after Wrote[version=")
        .containsPattern("seeds +1, 2, 3, .* and [0-9]+ more\n")
        .contains("version       9.9+abc1234\n")
        .contains("as found      ./faultline replay " + group.resolve("found.yaml") + " ");
    assertThat(shell.probe("replay", group.resolve("found.yaml")).out())
        .contains("the same run: the fingerprint is the recorded one");
    assertThat(shell.probe("run", group.resolve("minimal.yaml"), "--no-files").code()).isEqualTo(1);
  }

  @Test
  void whatIsFoundDoesNotDependOnTheJobs() {
    Path scenario = shell.scenario(FORGETTING, CALM);
    fuzz(scenario, "--seeds", "20", "--jobs", "1");
    Path group = only("forgetting", "probe-versions-grow-");
    Map<String, String> one = contents(group);

    fuzz(scenario, "--seeds", "20", "--jobs", "3");

    assertThat(contents(group)).isEqualTo(one).hasSize(3);
  }

  @Test
  void whatThereIsNoTimeToMakeSmallIsSaid() {
    Answer answer = fuzz(shell.scenario(SCATTERING, CALM), "--seeds", "20", "--shrink-time", "1ms");

    assertThat(answer.out())
        .containsPattern("note +not shrunk: 1[0-9] of (1[1-9]|20) groups of failures; use a longer")
        .contains("so far; the search was cut short", "shrink more   ./faultline shrink ");
  }

  @Test
  void aSearchThatWasCutShortGoesOnByItself() {
    Answer answer = fuzz(shell.scenario(FORGETTING, CALM), "--seeds", "3", "--shrink-runs", "40");

    Path group = only("forgetting", "probe-versions-grow-");
    // A first try runs 10 at most.
    assertThat(Shell.read(group.resolve("failure.txt")))
        .containsPattern("\n  runs +(1[1-9]|[23][0-9]|40)\n")
        .contains("so far; the search was cut short\n")
        .contains("shrink more   ./faultline shrink " + group.resolve("minimal.yaml") + " ");
    assertThat(answer.out())
        .contains("so far; the search was cut short\n")
        .contains("shrink more   ./faultline shrink " + group.resolve("minimal.yaml") + " ");
  }

  @Test
  void aFailureMayStayAsItWasFound() {
    Answer answer = fuzz(shell.scenario(FORGETTING, CALM), "--seeds", "2", "--no-shrink");

    Path group = only("forgetting", "probe-versions-grow-");
    assertThat(group.resolve("minimal.yaml")).doesNotExist();
    assertThat(answer.out())
        .contains("replay        ./faultline replay " + group.resolve("found.yaml") + " ");
    assertThat(Shell.read(group.resolve("failure.txt")))
        .contains("shrink        ./faultline shrink " + group.resolve("found.yaml") + " ");
  }

  @Test
  void aHandlerThatNeverReturnsEndsTheCampaignAndIsKept() {
    Answer answer =
        fuzz(shell.scenario(LOOPING, CALM), "--seeds", "5", "--jobs", "1", "--hang-after", "200ms");

    assertThat(answer.code()).isEqualTo(1);
    Path hang = only("looping", "hang-seed-1");
    assertThat(answer.out())
        .contains("a handler of seed 1 never returned", "ProbeProtocol$Server.loop")
        .contains("replay        ./faultline run " + hang.resolve("scenario.yaml") + " ")
        .containsPattern("replay .* --hang-after 200ms\n")
        .containsPattern("again .* --hang-after 200ms\n");
    assertThat(Shell.read(hang.resolve("failure.txt"))).contains("ProbeProtocol$Server.loop");
    assertThat(shell.probe("validate", hang.resolve("scenario.yaml")).code()).isZero();
  }

  @Test
  void aNodeThatNeverFinishesStartingEndsTheCampaignToo() {
    Answer answer = fuzz(shell.scenario(STARTING, CALM), "--seeds", "5", "--hang-after", "200ms");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out())
        .contains("a handler of seed 1 never returned, at the start", "ProbeProtocol$Server.start");
  }

  @Test
  void aFailureWhoseSmallerScenariosNeverEndStaysAsItWasFound() {
    Path failure =
        shell.scenarioOfAReadThatMatters("fuzz: { keep: [system, network, workload], faults: [] }");

    Answer answer = fuzz(failure, "--seeds", "2", "--jobs", "1", "--hang-after", "200ms");

    assertThat(answer.code()).isEqualTo(1);
    Path group = only("demanding", "exception-");
    assertThat(group.resolve("minimal.yaml")).doesNotExist();
    assertThat(answer.out().replaceAll("\\s+", " "))
        .contains(
            group.getFileName() + " was not shrunk: in a smaller scenario, a handler of seed ");
    assertThat(only("demanding", "hang-seed-").resolve("scenario.yaml")).exists();
  }
}
