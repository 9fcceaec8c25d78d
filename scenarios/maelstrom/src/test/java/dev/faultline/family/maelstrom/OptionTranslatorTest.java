package dev.faultline.family.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.fault.PartitionNemesis;
import dev.faultline.maelstrom.system.MaelstromConfig;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Rate;
import dev.faultline.workload.Pacing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionTranslatorTest {
  private final FakeCluster cluster = new FakeCluster(node -> {});

  private Scenario load(String options) {
    return MaelstromCommands.load(cluster, options);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-w echo --node-count 1 --time-limit 10",
        "-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition",
        "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100",
        "-w broadcast --time-limit 20 --topology tree4 --nemesis partition",
        "-w broadcast --node-count 25 --topology grid --latency 100 --latency-dist exponential",
        "-w g-set --time-limit 30 --rate 10 --nemesis partition,kill,pause --nemesis-interval 0.7",
        "-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition",
        "-w pn-counter --latency 10 --latency-dist uniform",
        "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000",
        "-w lin-kv --node-count 3 --concurrency 10n --rate 100 --nemesis partition --nemesis-interval 3",
        "-w txn-list-append --node-count 2 --rate 100 --consistency-models serializable",
        "-w txn-rw-register --node-count 2 --concurrency 2n --rate 1000 --consistency-models read-committed --availability total --nemesis partition"
      })
  void aCommandOfTheGuideOrTheChallengesNeedsNoRemark(String options) {
    assertThat(MaelstromCommands.translate(options).diagnostics()).isEmpty();
    assertThat(
            ScenarioDiagnostics.of(load(options), cluster.protocols()).stream()
                .map(Diagnostic::sentence)
                .toList())
        .isEmpty();
  }

  @Test
  void theDefaultsAreMaelstroms() {
    Scenario scenario = load("-w echo");

    assertThat(scenario.system().nodes()).hasSize(5);
    assertThat(scenario.duration()).hasSeconds(60);
    assertThat(scenario.workload().orElseThrow().clients()).isEqualTo(5);
    assertThat(scenario.extensions().get(Pacing.class))
        .contains(new Pacing(new Rate(5), Optional.empty()));
    assertThat(scenario.faults()).isEmpty();
    assertThat(load("--rate 1").workload().orElseThrow().service()).isEqualTo("lin-kv");
  }

  @Test
  void eachOptionTakesEffect() {
    Scenario scenario =
        load(
            "-w txn-list-append --node-count 3 --time-limit 7 --rate 2.5 --concurrency 4n --latency 20"
                + " --latency-dist exponential --nemesis partition --nemesis-interval 1.5 --key-count 2"
                + " --max-txn-length 6 --max-writes-per-key 9 --consistency-models PL-2,serializable"
                + " --availability 0.995 --jepsen-compatible");
    MaelstromConfig config = (MaelstromConfig) scenario.system().config();

    assertThat(scenario.system().nodes()).hasSize(3);
    assertThat(scenario.duration()).hasSeconds(7);
    assertThat(scenario.extensions().get(Pacing.class).map(Pacing::rate)).contains(new Rate(2.5));
    assertThat(scenario.workload().orElseThrow().clients()).isEqualTo(12);
    assertThat(scenario.workload().orElseThrow().keys().count()).isEqualTo(2);
    assertThat(scenario.network().latency())
        .isEqualTo(new Distribution.Exponential(Duration.ofMillis(20)));
    assertThat(scenario.faults())
        .map(Fault::effect)
        .containsExactly(new PartitionNemesis(Duration.ofMillis(1_500)));
    assertThat(config.options().jepsenCompatible()).isTrue();
    assertThat(config.options().maxTxnLength()).isEqualTo(6);
    assertThat(config.options().maxWritesPerKey()).isEqualTo(9);
    assertThat(scenario.checks())
        .contains(
            Check.of(ConsistencyModel.READ_COMMITTED), Check.of(ConsistencyModel.SERIALIZABLE))
        .doesNotContain(Check.of(ConsistencyModel.STRICT_SERIALIZABLE));
    assertThat(scenario.thresholds()).singleElement().asString().contains("okFraction", "99.5%");
  }

  @Test
  void aUniformLatencyKeepsItsMeanAndIsNeverBelowTheLeast() {
    assertThat(load("-w echo --latency 10 --latency-dist uniform").network().latency())
        .isEqualTo(
            new Distribution.Uniform(
                new DurationRange(Duration.ofNanos(100_000), Duration.ofNanos(19_900_000))));
    assertThat(load("-w echo --latency 0.1 --latency-dist uniform").network().latency().sample(7))
        .isEqualTo(100_000);
  }

  @Test
  void aRunWithoutRequestsIsUndecided() {
    RunResult run = cluster.run(load("-w echo --rate 0 --time-limit 2"));

    assertThat(run.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(run.undecided()).singleElement().asString().startsWith("nothing happened");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aPartitionCutsALinkAlthoughTheRunIsShorterThanTheInterval(int nodes) {
    for (int seed = 1; seed <= 12; seed++) {
      String options = "-w echo --nemesis partition --time-limit 0.5 --node-count " + nodes;

      assertThat(cluster.run(MaelstromCommands.translate(options).text(), "seed=" + seed).faults())
          .anyMatch(span -> span.affected().nodes().size() > 1);
    }
  }

  @Test
  void aGateKeepsTheUsualChecks() {
    assertThat(load("-w lin-kv --availability total").checks())
        .containsAll(load("-w lin-kv").checks());
  }

  @Test
  void theTimeoutOfLinKvGrowsWithTheLatency() {
    assertThat(load("-w lin-kv --latency 50").workload().orElseThrow().timeout()).hasSeconds(1);
    assertThat(load("-w lin-kv --latency 300").workload().orElseThrow().timeout()).hasSeconds(3);
  }

  @ParameterizedTest
  @CsvSource({
    "-w echo --topology line, --topology has no effect on the workload echo",
    "-w lin-kv --key-count 3, --key-count has no effect on the workload lin-kv",
    "-w lin-kv --consistency-models serializable, --consistency-models has no effect",
    "-w kafka --max-txn-length 2, --max-txn-length has no effect",
    "-w echo --latency-dist uniform, --latency-dist has no effect",
    "-w echo --nemesis-interval 3, --nemesis-interval has no effect",
    "-w echo --nodes n1, --nodes gives only the number of nodes",
    "-w echo --nodes n0 --node-count 2, --nodes has no effect",
    "-w lin-kv --rate 0 --concurrency 2n, --rate 0: ",
    "-w echo --jepsen-compatible, --jepsen-compatible has no effect on the workload echo",
    "-w echo --node-count 1 --nemesis partition, --nemesis partition has no effect on one node"
  })
  void anOptionWithoutItsUsualEffectGetsADiagnostic(String options, String note) {
    assertThat(MaelstromCommands.translate(options).diagnostics())
        .singleElement()
        .asString()
        .startsWith(note);
    assertThat(
            ScenarioDiagnostics.of(load(options), cluster.protocols()).stream()
                .map(Diagnostic::sentence)
                .toList())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"--log-stderr", "--log-net-recv"})
  void anOptionForLogsSaysWhereTheyAre(String option) {
    assertThat(MaelstromCommands.translate(option).remarks())
        .singleElement()
        .asString()
        .startsWith(option + " prints nothing");
    assertThat(MaelstromCommands.translate(option).diagnostics()).isEmpty();
  }

  @Test
  void aCommandIsSplitUnlessItNamesAFile(@TempDir Path folder) throws IOException {
    String script = Files.createFile(folder.resolve("my node.py")).toString();

    assertThat(NodeCommand.of(script, List.of("-v")).words()).containsExactly(script, "-v");
    assertThat(
            NodeCommand.of(" python3  -u '" + script + "' a\\ b --x=\"c d\" ''", List.of()).words())
        .containsExactly("python3", "-u", script, "a b", "--x=c d", "");
    assertThat(NodeCommand.of("python3 '" + script + "'", List.of()).name()).isEqualTo("my-node");
  }

  @Test
  void anyTextSurvivesAsAnArgument() {
    String word = "a: [b, \"c\"] # \\ é\t'";

    assertThat(((MaelstromConfig) load("-w echo --arg " + word).system().config()).command())
        .containsExactly("fake", word);
  }

  @Test
  void aWordThatIsNoOptionGetsANote() {
    MaelstromOptionsPlugin plugin = new MaelstromOptionsPlugin();
    assertThat(plugin.diagnoseWords(List.of())).isEmpty();
    assertThat(plugin.diagnoseWords(List.of("raft/calm")))
        .singleElement()
        .asString()
        .contains("'raft/calm' is no option");
    assertThat(plugin.diagnoseWords(List.of("–-nemesis", "partition")))
        .singleElement()
        .asString()
        .endsWith("did you mean --nemesis? [input/ignored]");
  }

  @Test
  void aCampaignSaysWhereTheIntervalOfTheNemesisHolds() {
    assertThat(MaelstromCommands.translate("--nemesis partition").campaignDiagnostics()).isEmpty();
    assertThat(
            MaelstromCommands.translate("--nemesis partition --nemesis-interval 3")
                .campaignDiagnostics())
        .singleElement()
        .asString()
        .startsWith("--nemesis-interval holds");
  }
}
