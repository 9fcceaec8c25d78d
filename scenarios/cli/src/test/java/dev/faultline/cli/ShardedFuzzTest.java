package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.testkit.ProbeProtocol.Behaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A merge of the shards of {@code fuzz} against the same campaign on one machine. */
@Tag("system")
class ShardedFuzzTest extends Sharding {
  private List<String> fuzz(Behaviour behaviour, String... options) {
    List<String> words = new ArrayList<>(List.of("fuzz", "--no-canary"));
    words.add(shell.scenario(behaviour, Fuzzing.CALM).toString());
    words.addAll(List.of(options));
    return words;
  }

  /** Returns the JSON of the merge, after comparing everything but times with one machine. */
  private JsonNode assertMergeEqualsOneMachine(List<String> command) throws IOException {
    Answer alone = run(shell, "out", command, "--json");
    Map<String, String> expected = takeResults();
    Answer merged = merge("--json");

    assertThat(withoutTimes(merged.out())).as(merged.err()).isEqualTo(withoutTimes(alone.out()));
    assertThat(takeResults()).isEqualTo(expected);
    assertThat(merged.code()).isEqualTo(alone.code());
    return Fuzzing.campaign(merged);
  }

  private static String withoutTimes(String json) {
    return json.replaceAll("\"wallMillis\" ?: \\d+", "");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7})
  void severalFailureGroupsAreThoseOfOneMachine(int shards) throws IOException {
    String drawn = "{ oneOf: [sound, throwing, forgetting, silent] }";
    String fuzz = "fuzz: { keep: [network], faults: [], config: { behaviour: " + drawn + " } }";
    List<String> command = fuzz(Behaviour.SILENT, "--seeds=40", "--no-shrink");
    command.add(1, shell.scenario(Behaviour.SOUND, fuzz).toString());
    allShards(command, shards);

    JsonNode campaign = assertMergeEqualsOneMachine(command);

    assertThat(campaign.at("/findings").size()).isGreaterThan(1);
    assertThat(campaign.at("/seeds/passed").asLong()).isPositive();
  }

  @Test
  void aFailureIsShrunkAsOnOneMachine() throws IOException {
    List<String> command = fuzz(Behaviour.FORGETTING, "--seeds=24", "--strategy=PCT");
    allShards(command, 5);

    assertThat(assertMergeEqualsOneMachine(command).at("/findings/0/steps").asInt()).isPositive();
  }

  @Test
  void thereMayBeMoreShardsThanSeedsAndSeedsMayWrapAround() throws IOException {
    List<String> command =
        fuzz(Behaviour.THROWING, "--seeds=4", "--base-seed=" + (Long.MAX_VALUE - 1), "--no-shrink");
    allShards(command, 6);

    assertThat(assertMergeEqualsOneMachine(command).at("/seeds/failed").asInt()).isEqualTo(4);
  }

  @Test
  void eachCommandHasItsOwnDetail() {
    shard(fuzz(Behaviour.SOUND, "--seeds=4", "--quiet", "--open"), 1, 2);
    shard(fuzz(Behaviour.SOUND, "--seeds=4", "--verbose"), 2, 2);
    shell = shell.concise();

    assertThat(merge("--quiet").out()).startsWith("PASS").hasLineCount(1);
    assertThat(merge("--verbose").out()).startsWith("PASS  sound  4 seeds in ");
    assertThat(merge().out()).startsWith("PASS").doesNotContain("sound  4 seeds in ");
  }

  @Test
  void theOrderOfPartsAndOfOptionsDoesNotMatter() {
    shard(fuzz(Behaviour.SOUND, "--seeds", "10", "--max-undecided", "5%"), 1, 2);
    shard(fuzz(Behaviour.SOUND, "--jobs=1", "--max-undecided=5%", "--seeds=10"), 2, 2);

    Answer merged =
        run(
            shell,
            "out",
            List.of("merge", path("machines/2"), path("machines/1"), path("machines")));

    assertThat(merged.out()).startsWith("PASS  sound  10 seeds in ");
    assertThat(merged.code()).isZero();
  }

  @Test
  void theMergeSaysWhySeedsAreUndecided() throws IOException {
    List<String> command = fuzz(Behaviour.SOUND, "--seeds=4", "--set=bounds.events=30");
    allShards(command, 2);

    JsonNode campaign = assertMergeEqualsOneMachine(command);

    assertThat(campaign.at("/doubts/0").stringValue()).endsWith("(seed 1: more than 30 events)");
    assertThat(campaign.at("/notes/0").stringValue()).startsWith("seed 1 is undecided");
  }

  @Test
  void theRegressionCorpusRunsInTheMerge() {
    List<String> command = fuzz(Behaviour.SOUND, "--seeds=4");
    shell.write(
        "out/sound/fuzz/graveyard/old.yaml", Shell.read(shell.scenario(Behaviour.THROWING)));
    allShards(command, 2);

    Answer merged = merge();

    assertThat(merged.out()).startsWith("VIOLATION").contains("still fails");
    assertThat(merged.code()).isEqualTo(1);
  }

  @Test
  void theCanaryComparesTheFingerprintsOfTheShards() throws IOException {
    List<String> command = fuzz(Behaviour.SOUND, "--seeds=4");
    command.remove("--no-canary");
    allShards(command, 2);
    replaceInPart(2, "\"fingerprint\" : -?\\d+", "\"fingerprint\" : 1");

    Answer merged = merge();

    assertThat(merged.out()).contains("seed 3 ran differently in the campaign and alone");
    assertThat(merged.code()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"--no-shrink, 0", "--canary, 3"})
  void aBuiltInProtocolHasACanaryOnlyOnRequest(String option, int code) throws IOException {
    shell.write(
        "library/own.yaml",
        "{ duration: 1s, system: { protocol: paxos }, fuzz: { duration: 1s } }");
    for (int shard = 1; shard <= 2; shard++) {
      shell.run(
          "fuzz",
          "own",
          "--seeds=4",
          option,
          "--shard=" + shard + "/2",
          "--out=" + path("machines/" + shard));
    }
    replaceInPart(2, "\"fingerprint\" : -?\\d+", "\"fingerprint\" : 1");

    Answer merged = shell.run("merge", path("machines"), "--out=" + path("out"));

    assertThat(merged.code()).as(merged.out() + merged.err()).isEqualTo(code);
  }

  @Test
  void aFailureThatRunsDifferentlyInTheMergeIsNondeterminism() throws IOException {
    allShards(fuzz(Behaviour.THROWING, "--seeds=2", "--no-shrink"), 2);
    replaceInPart(1, "\"fingerprint\" : -?\\d+", "\"fingerprint\" : 1");
    replaceInPart(2, "\"fingerprint\" : -?\\d+", "\"fingerprint\" : 1");

    Answer merged = merge();

    assertThat(merged.out()).contains("failed in its shard and ran differently in the merge");
    assertThat(merged.code()).isEqualTo(3);
  }

  @Test
  void theTimeOfAMergeAddsItsOwnToThatOfTheSlowestShard() throws IOException {
    allShards(fuzz(Behaviour.THROWING, "--seeds=2"), 2);
    replaceInPart(1, "\"wallNanos\" : \\d+", "\"wallNanos\" : 3600000000000");
    replaceInPart(2, "\"wallNanos\" : \\d+", "\"wallNanos\" : 1800000000000");

    assertThat(Fuzzing.campaign(merge("--json")).at("/wallMillis").asLong())
        .isStrictlyBetween(3_600_000L, 5_400_000L);
  }

  private void replaceInPart(int shard, String regex, String replacement) throws IOException {
    Files.writeString(part(shard, 2), Shell.read(part(shard, 2)).replaceAll(regex, replacement));
  }

  @Test
  void aHangNamesItsSeedAndEndsTheCampaignAsOnOneMachine() {
    List<String> command = fuzz(Behaviour.LOOPING, "--seeds=2", "--hang-after=200ms", "--jobs=1");
    Answer first = shard(command, 1, 2);
    shard(command, 2, 2);

    Answer merged = merge("--json");

    assertThat(first.err()).contains("shard 1/2 ended early", "a handler of seed 1 never returned");
    assertThat(first.code()).isEqualTo(1);
    assertThat(Fuzzing.campaign(merged).at("/findings/0/name").asString()).isEqualTo("hang-seed-1");
    assertThat(folder.resolve("out/looping/fuzz/hang-seed-1/scenario.yaml")).exists();
    assertThat(merged.code()).isEqualTo(1);
  }

  @Test
  void aSystemThatExhaustsTheHeapIsAFindingAsOnOneMachine() throws IOException {
    List<String> command = fuzz(Behaviour.HOARDING, "--seeds=4", "--jobs=1");
    command.add(3, shell.scenario(Behaviour.SOUND, Fuzzing.CALM).toString());
    Answer first = shard(command, 1, 2);
    shard(command, 2, 2);

    assertThat(first.err()).contains("seed 1 ran out of memory");
    assertThat(first.code()).isEqualTo(70);
    assertThat(assertMergeEqualsOneMachine(command).at("/seeds/run").asInt()).isEqualTo(1);
  }

  @Test
  void anInterruptedShardLeavesTheCampaignUndecidedAndTheOthersCount() {
    List<String> command = fuzz(Behaviour.SOUND, "--seeds=60");
    Answer first = run(shell.with(new Impatience(0)), "machines/1", command, "--shard=1/2");
    shard(command, 2, 2);

    Answer merged = merge("--json");

    JsonNode campaign = Fuzzing.campaign(merged);
    assertThat(first.code()).isEqualTo(2);
    assertThat(merged.err()).contains("shard 1/2 ended early");
    assertThat(campaign.at("/seeds/run").asInt()).isBetween(30, 59);
    assertThat(campaign.at("/notes").toString()).contains("not consecutive");
    assertThat(campaign.at("/plan/as written").asString()).startsWith("every 50th seed");
    assertThat(campaign.at("/again").asString()).contains("--seeds 1..60");
    assertThat(merged.code()).isEqualTo(2);
  }

  @Test
  void anInterruptedShardDoesNotMeetTheExpectationOfAnUndecidedCampaign() {
    String scenario = shell.scenario(Behaviour.SOUND, Fuzzing.CALM, "expect: undecided").toString();
    run(shell.with(new Impatience(0)), "machines/1", List.of("fuzz", scenario), "--shard=1/1");

    assertThat(merge().code()).isEqualTo(2);
  }

  @Test
  void aRefusedMergeLeavesNoEarlierReport() throws IOException {
    new OutputFiles(note -> {})
        .write(folder.resolve("fuzz.xml"), "<testsuites/>", ChecksumComment.JUNIT_XML);

    assertBadInput(merge("--junit-xml", path("fuzz.xml")), "no such folder");
    assertThat(folder.resolve("fuzz.xml")).doesNotExist();
  }

  @Test
  void shardsThatReachTheTimeLimitCountWhatRan() {
    allShards(fuzz(Behaviour.SOUND, "--seeds=100000000", "--time=300ms"), 2);

    assertThat(Fuzzing.campaign(merge("--json")).at("/end").asString()).isEqualTo("time-up");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --shard=0/4                     | --shard: expected a shard from 1/4 to 4/4, got 0/4
          --shard=5/4                     | --shard: expected a shard from 1/4 to 4/4, got 5/4
          --shard=3                       | --shard: expected a shard such as 3/16, got '3'
          --shard=1/10001                 | --shard: expected 1 to 10000 shards, got 10001
          --shard=1/2 --stop-after=1      | --stop-after cannot be combined with --shard
          --shard=1/2 --json              | pass this option to the command 'merge'
          --shard=1/2 --junit-xml=x.xml   | pass this option to the command 'merge'
          --shard=1/2 --strategy=coverage | its seeds depend on earlier ones
          --shard=1/2 --time=1m           | --time without --seeds cannot be combined
          """)
  void misusedOptionsGetOneLine(String options, String message) {
    assertBadInput(run(shell, "out", fuzz(Behaviour.SOUND, options.split(" "))), message);
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void missingAndDuplicatePartsAreRefused() throws IOException {
    List<String> command = fuzz(Behaviour.SOUND, "--seeds=4");
    assertBadInput(merge(), "there is no such folder");
    Files.createDirectories(folder.resolve("machines"));
    assertBadInput(merge(), "found no part.json");
    shard(command, 2, 3);
    assertBadInput(merge(), "all 3 shards; missing: 1/3, 3/3");
    shell.write("machines/copy/part.json", Shell.read(part(2, 3)));
    assertBadInput(merge(), "shard 2/3 is also in");
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void partsOfAnotherPlanAreRefused() {
    List<String> command = fuzz(Behaviour.SOUND, "--seeds=4");
    shard(command, 1, 2);

    shard(fuzz(Behaviour.SOUND, "--seeds=5"), 2, 2);
    assertBadInput(merge(), "--seeds=5", "--seeds=4");
    run(shell.running(new Version("9.9", "fffffff")), "machines/2", command, "--shard=2/2");
    assertBadInput(merge(), "expected a shard result from Faultline 9.9+abc1234, got 9.9+fffffff");
    shell.scenario(Behaviour.SOUND, Fuzzing.CALM, "network: { loss: 1% }");
    shard(command, 2, 2);
    assertBadInput(merge(), "its scenario or data files had different contents");
    shell.write("classpath/extra.txt", "changes the digest");
    shard(command, 2, 2);
    assertBadInput(merge(), "it ran different code");
    shard(command, 3, 3);
    run(shell, "machines/2", command, "--shard=2/2");
    assertBadInput(
        run(shell, "out", List.of("merge", path("machines/2"), path("machines/3"))),
        "the numbers of shards differ, 3/3");
  }

  @Test
  void theMergeNeedsTheCodeAndScenariosOfTheShards() {
    allShards(fuzz(Behaviour.SOUND, "--seeds=4"), 2);

    assertBadInput(shell.run("merge", path("machines"), "--out", path("out")), "--classpath");
    shell.scenario(Behaviour.SOUND, Fuzzing.CALM, "network: { loss: 1% }");
    assertBadInput(merge(), "has different contents here");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          (?s)"ranges".* | ''                   | truncated
          "passed" : 2   | "passed" : 1         | are inconsistent
          "passed" : 2,  | ''                   | not the JSON that a shard writes
          "first" : \\d  | "first" : 9          | its seeds are not those of shard 1/2
          "--no-canary"  | "--classpath=other"  | it was not written by a command with --shard
          "--no-canary"  | "--unknown"          | it was not written by a command with --shard
          (?s).+         | []                   | expected a shard result file (part.json) written by --shard
          """)
  void damagedPartsAreRefused(String regex, String replacement, String message) throws IOException {
    allShards(fuzz(Behaviour.SOUND, "--seeds=4"), 2);
    replaceInPart(1, regex, replacement);
    replaceInPart(2, regex, replacement);

    assertBadInput(merge(), message);
  }
}
