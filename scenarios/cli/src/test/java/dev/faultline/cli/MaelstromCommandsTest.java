package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands on a real Maelstrom node, and then the commands that they print. */
@Tag("nightly")
class MaelstromCommandsTest {
  /** Counts from 1 in each process, so that two nodes generate the same ids unless they differ. */
  private static final String NODE =
      """
      import json, sys
      for count, line in enumerate(sys.stdin):
          message = json.loads(line)
          body = message["body"]
          reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
          if count > 0:
              reply["id"] = [count, message["dest"] if "--unique" in sys.argv else ""]
          print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
      """;

  private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\\\\'|[^\\s'])+");

  @TempDir private Path folder;
  private Shell shell;
  private Path script;
  private String out;

  @BeforeEach
  void writeNode() {
    shell = Shell.in(folder);
    script = shell.write("my node.py", NODE);
    out = "--out=" + folder.resolve("out");
  }

  private String[] command(String name, String... more) {
    List<String> words = new ArrayList<>(List.of(name, out, "-w", "unique-ids"));
    words.addAll(
        List.of("--bin", "python3 -S '" + script + "'", "--node-count=2", "--time-limit=2"));
    words.addAll(List.of(more));
    return words.toArray(String[]::new);
  }

  private static String row(Answer answer, String label) {
    return answer
        .out()
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith(label + "  "))
        .map(line -> line.substring(label.length()).strip())
        .findFirst()
        .orElseThrow(() -> new AssertionError("no row " + label + " in " + answer));
  }

  /** Runs a printed command as a shell would. */
  private Answer paste(String command, String... more) {
    Stream<String> words =
        WORD.matcher(command)
            .results()
            .skip(1)
            .map(word -> word.group().replaceAll("'([^']*)'|\\\\(')", "$1$2"));
    return shell.run(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void aRunRepeatsFromItsCommandItsScenarioAndItsRecording() {
    Answer first = shell.run(command("test", "--verify", "--nemesis=partition", "--", "--unique"));
    String fingerprint = row(first, "fingerprint");

    assertThat(first.code()).as("%s", first).isZero();
    assertThat(first.err()).isEmpty();
    assertThat(first.out()).contains("verified");
    assertThat(row(paste(row(first, "replay"), "--no-files"), "fingerprint"))
        .isEqualTo(fingerprint);
    String scenario = row(first, "scenario");
    assertThat(row(shell.run("run", scenario, "--no-files"), "fingerprint")).isEqualTo(fingerprint);
    assertThat(shell.run("replay", row(first, "files")).out()).contains("the same run");

    Answer swept =
        shell.run("sweep", scenario, out, "--vary=pacing.rate=5/s,10/s", "--seeds=1", "--no-files");
    assertThat(swept.code()).as("%s", swept).isZero();
    Answer compared =
        shell.run("compare", scenario, "--with=system.config.processors=2", "--no-files");
    assertThat(compared.code()).as("%s", compared).isZero();
  }

  @Test
  void testMeasuresTheEffectsOfFaultsOnlyIfAsked() {
    String kill = "--set=faults=[{ at: 1s, for: 300ms, kill: { target: n0 } }]";
    String gate = "--set=checks=[{ requestsLost: <= 1000 }]";
    Function<String[], String> faults =
        words -> {
          Answer answer = shell.run(words);
          assertThat(answer.code()).as("%s", answer).isIn(0, 1);
          String result = Shell.read(folder.resolve("out/my-node-unique-ids/seed-1/result.json"));
          return JsonMapper.shared().readTree(result).at("/faults/0").toString();
        };

    assertThat(faults.apply(command("test", kill))).contains("fromMillis").doesNotContain("lost");
    assertThat(faults.apply(command("test", kill, gate))).contains("lost");
    assertThat(faults.apply(command("test", kill, "--json"))).contains("lost");
    assertThat(faults.apply(command("run", kill))).contains("lost");
  }

  @Test
  void theFailureOfACampaignOnShardsIsShrunkAndCanBeExamined() {
    assertThat(shell.run(command("fuzz", "--seeds=2", "--no-canary", "--shard=1/2", "x")).code())
        .isZero();
    Answer shard = shell.run(command("fuzz", "--seeds=2", "--no-canary", "--shard=2/2", "x"));
    Answer withoutProgram = shell.run("merge", out, folder.resolve("out/parts").toString());
    Answer merged = paste(row(shard, "verdict"), out);

    assertThat(withoutProgram.code()).isEqualTo(64);
    assertThat(withoutProgram.err()).contains("needs --bin");
    assertThat(merged.code()).as("%s", merged).isEqualTo(1);
    String failure = row(merged, "files");
    assertThat(
            Shell.read(Path.of(failure, "minimal.yaml"))
                .lines()
                .filter(line -> line.contains("generate: ")))
        .hasSize(2);
    assertThat(paste(row(merged, "replay"), "--no-files").code()).isEqualTo(1);
    assertThat(paste(row(merged, "again"), "--no-shrink", "--no-canary").code()).isEqualTo(1);
    for (String other : List.of("explain", "trace", "debug")) {
      Answer answer = shell.typing("next violation", "why", "quit").run(other, failure);
      assertThat(answer.code()).as("%s", answer).isZero();
      assertThat(answer.out()).containsPattern("generate|no-duplicates");
    }
  }

  @Test
  void aWatchRunsAgainWhenTheScriptChanges() throws Exception {
    try (RunningWatch watch = new RunningWatch(shell, command("test", "--no-files"))) {
      assertThat(watch.next()).startsWith("VIOLATION");
      Path fixed = shell.write(".saving", NODE.replace("\"--unique\" in sys.argv", "True"));
      Files.move(fixed, script, StandardCopyOption.ATOMIC_MOVE);

      assertThat(watch.next()).contains("my node.py changed", "VIOLATION → PASS");
    }
  }

  @Test
  void aCampaignSaysOnlyWhatIsTrueOfItsOptions() {
    shell.run(command("fuzz", "--seeds=1", "--no-canary", "--no-shrink"));
    Answer other =
        shell.run(
            command(
                "fuzz",
                "--seeds=2",
                "--no-canary",
                "--strategy=coverage",
                "--set=system.config.preemption=0%",
                "--arg=--unique"));

    assertThat(other.code()).as("%s", other).isZero();
    assertThat(other.out())
        .contains("skipped 1 of 1, found with another program")
        .doesNotContain("by the code");
    assertThat(other.err()).isEmpty();
    Answer retest = paste(row(other, "retest"), "--no-files");
    assertThat(retest.code()).as("%s", retest).isZero();
  }

  @Test
  void aCampaignWithBinSkipsTheFailuresOfTheScenarioFilesProgram() {
    String scenario = row(shell.run(command("test")), "scenario");
    String fixed = "--bin=python3 -S '" + script + "' --unique";
    Answer broken = shell.run("fuzz", scenario, out, "--seeds=1", "--no-canary", "--no-shrink");

    Answer campaign = shell.run("fuzz", scenario, fixed, out, "--seeds=1", "--no-canary");

    assertThat(broken.code()).isEqualTo(1);
    assertThat(campaign.code()).as("%s", campaign).isZero();
    assertThat(campaign.out()).contains("skipped 1 of 1, found with another program");
    assertThat(paste(row(campaign, "retest"), "--no-files").code()).isZero();
    assertThat(paste(row(campaign, "again"), "--no-canary").code()).isZero();
  }

  @Test
  void aCampaignOfAScenarioFileRerunsEveryFailureOfItsProgram() {
    String scenario = row(shell.run(command("test")), "scenario");
    String bin = "--bin=python3 -S '" + script + "'";
    String[] campaign = {"fuzz", scenario, out, "--seeds=1", "--no-canary", "--no-shrink", bin};
    shell.run(campaign);

    Answer oneNode = shell.run(with(campaign, "--set=system.nodes=1"));

    assertThat(oneNode.out()).contains("still fails").doesNotContain("skipped");
    assertThat(oneNode.code()).isEqualTo(1);
  }

  @Test
  void aPasswordInTheProgramBesideAScenarioFileTakesEffectAndIsNotStored() throws IOException {
    String scenario = row(shell.run(command("test")), "scenario");
    Path checking = shell.write("checking.py", NODE.replace("--unique", "--password=tiger7"));
    String bin = "--bin=python3 -S '" + checking + "'";
    String wrong = "--arg=--password=tiger8";
    String[] campaign = {"fuzz", scenario, out, "--seeds=1", "--no-canary", "--no-shrink", bin};

    Answer run = shell.run("run", scenario, out, bin, "--arg=--password=tiger7");
    Answer failed = shell.run(with(campaign, wrong));
    Answer other = shell.run(with(campaign, wrong, "--arg=--unused"));
    Answer shard = shell.run(with(campaign, wrong, "--shard=1/1"));

    assertThat(List.of(run, failed, other, shard))
        .allSatisfy(answer ->
            assertThat(answer.out() + answer.err())
                .contains("$FAULTLINE_SECRET_COMMAND")
                .doesNotContain("tiger"))
        .extracting(Answer::code)
        .containsExactly(0, 1, 1, 64);
    assertThat(other.out()).contains("found with another program", "retest");
    try (Stream<Path> files = Files.walk(folder.resolve("out"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains("=tiger"))
            .as("%s has a password", file)
            .isFalse();
      }
    }
  }

  private static String[] with(String[] words, String... more) {
    return Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
  }

  @Test
  void binReplacesTheNodeOfAScenarioFile() {
    Answer broken = shell.run(command("test"));
    String scenario = row(broken, "scenario");
    String fixed = "--bin=python3 -S '" + script + "' --unique";

    Answer run = shell.run("run", scenario, fixed, "--no-files");
    Answer campaign = shell.run("fuzz", scenario, fixed, out, "--seeds=1", "--no-canary");
    Answer shard = shell.run("fuzz", scenario, fixed, out, "--seeds=2", "--shard=1/2");

    assertThat(broken.code()).isEqualTo(1);
    assertThat(run.code()).as("%s", run).isZero();
    assertThat(row(paste(row(run, "replay"), "--no-files"), "fingerprint"))
        .isEqualTo(row(run, "fingerprint"));
    assertThat(campaign.code()).as("%s", campaign).isZero();
    assertThat(campaign.err()).isEmpty();
    assertThat(row(campaign, "again")).contains("--unique");
    assertThat(shard.code()).isEqualTo(64);
    assertThat(shard.err()).contains("use --set 'system.config.command=[", "--unique");
  }
}
