package dev.faultline.protocols.mapreduce.master;

import static dev.faultline.protocols.mapreduce.SmallCluster.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.blocks.LocatedBlock;
import dev.faultline.protocols.mapreduce.AttemptOutcome;
import dev.faultline.protocols.mapreduce.AttemptStatus;
import dev.faultline.protocols.mapreduce.AttemptStatus.Phase;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.Assignment;
import dev.faultline.protocols.mapreduce.MapReduceMessage.WorkerReport;
import dev.faultline.protocols.mapreduce.OutputLocation;
import dev.faultline.protocols.mapreduce.SmallCluster;
import dev.faultline.protocols.mapreduce.config.MapReduceConfig;
import dev.faultline.protocols.mapreduce.job.JobSettings;
import dev.faultline.protocols.mapreduce.job.StageSettings;
import dev.faultline.protocols.mapreduce.job.TaskCost;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays the three workers of a master. Worker {@code w} has the block of map {@code 2 - w}. */
class JobExecutionTest {
  private final FakeContext<MapReduceMessage> context = new FakeContext<>("a1");
  private final Assignment[] assignments = new Assignment[3];
  private final long[] sessions = {1, 1, 1};
  private long sequence;
  private MapReduceClusterSetup cluster = SmallCluster.of(SmallCluster.config());
  private JobExecution execution = started();

  private JobExecution started() {
    List<LocatedBlock> input =
        IntStream.range(0, 3)
            .mapToObj(block ->
                new LocatedBlock(
                    cluster.storage().preloadedBlock(block),
                    List.of(cluster.workers().get(2 - block))))
            .toList();
    JobExecution created = new JobExecution(context, cluster, MASTER, input);
    created.start(List.of());
    return created;
  }

  private void configure(MapReduceConfig config) {
    cluster = SmallCluster.of(config);
    execution = started();
  }

  private Assignment assignment(int worker) {
    context
        .takeSent()
        .forEach(sent ->
            assignments[cluster.storage().indexOf(NodeId.of(sent.to()))] =
                (Assignment) sent.message());
    return assignments[worker];
  }

  private List<Integer> tasksOn(int worker) {
    return assignment(worker).attempts().stream().map(spec -> spec.id().task()).toList();
  }

  private WorkerReport report(int worker, Phase phase, OutputLocation... fetchFailures) {
    Assignment latest = assignment(worker);
    List<AttemptStatus> statuses =
        latest.attempts().stream()
            .map(spec -> new AttemptStatus(spec.id(), phase, 0, 0, List.of(fetchFailures)))
            .toList();
    WorkerReport report =
        new WorkerReport(
            MASTER, sessions[worker], ++sequence, latest.version(), statuses, List.of());
    execution.onReport(cluster.workers().get(worker), report);
    return report;
  }

  private void reportAll(Phase phase) {
    IntStream.range(0, 3).forEach(worker -> report(worker, phase));
  }

  private void heartbeatAfter(long seconds) {
    context.pass(Duration.ofSeconds(seconds));
    execution.heartbeat();
  }

  private void restart(int worker) {
    sessions[worker]++;
    report(worker, Phase.READING);
  }

  private void completeMaps() {
    reportAll(Phase.READING);
    reportAll(Phase.SUCCEEDED);
    reportAll(Phase.READING);
  }

  private List<AttemptOutcome> outcomes() {
    return SmallCluster.facts(context, AttemptEnded.class).stream()
        .map(AttemptEnded::outcome)
        .toList();
  }

  @Test
  void aMapWaitsForItsWorkerAndThenRunsElsewhere() {
    configure(ConfigOverrides.with(SmallCluster.config(), "localityWait", Duration.ofSeconds(3)));
    report(0, Phase.READING);
    assertThat(tasksOn(0)).containsExactly(2);
    report(0, Phase.SUCCEEDED);
    assertThat(tasksOn(0)).isEmpty();
    heartbeatAfter(3);
    report(0, Phase.READING);
    assertThat(tasksOn(0)).containsExactly(0);
  }

  @Test
  void reducesStartEarlyWithinTheRampUpLimit() {
    reportAll(Phase.READING);
    report(0, Phase.SUCCEEDED);
    report(1, Phase.SUCCEEDED);
    assertThat(tasksOn(0)).containsExactly(3);
    assertThat(tasksOn(1)).isEmpty();
  }

  @Test
  void aLostWorkersMapRunsAgainAndItsCommittedReduceDoesNot() {
    completeMaps();
    report(0, Phase.COMMIT_PENDING);
    assertThat(assignment(0).attempts().getFirst().mayCommit()).isTrue();
    report(0, Phase.SUCCEEDED);
    restart(0);
    assertThat(tasksOn(0)).containsExactly(2);
    reportAll(Phase.SUCCEEDED);
    assertThat(execution.isComplete()).isTrue();
  }

  @Test
  void aLateReportOfAnEarlierSessionIsIgnored() {
    report(0, Phase.READING);
    WorkerReport late = report(0, Phase.COMPUTING);
    restart(0);
    execution.onReport(cluster.workers().getFirst(), late);
    assertThat(outcomes()).containsExactly(AttemptOutcome.WORKER_LOST);
  }

  @Test
  void onlyFailuresCountTowardsTheLimitOfAttempts() {
    report(0, Phase.READING);
    for (int i = 0; i < 3; i++) {
      restart(0);
      report(0, Phase.FAILED);
    }
    assertThat(execution.hasFailed()).isFalse();
    report(0, Phase.FAILED);
    assertThat(execution.hasFailed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"60, 60, TIMED_OUT", "0, 600, WORKER_LOST", "600, 600, WORKER_LOST"})
  void silenceEndsAnAttempt(long taskTimeout, long silence, AttemptOutcome outcome) {
    configure(SmallCluster.withHadoop("taskTimeout", Duration.ofSeconds(taskTimeout)));
    report(0, Phase.READING);
    heartbeatAfter(silence - 1);
    assertThat(outcomes()).isEmpty();
    heartbeatAfter(1);
    assertThat(outcomes()).containsExactly(outcome);
  }

  @Test
  void aMapWhoseOutputCannotBeFetchedTakesTheSlotOfTheYoungestReduce() {
    completeMaps();
    OutputLocation output = new OutputLocation(2, 0);
    report(1, Phase.READING, output);
    report(1, Phase.READING, output, output);
    assertThat(SmallCluster.facts(context, OutputLost.class))
        .as("a repeated entry counts once")
        .isEmpty();
    report(2, Phase.READING, output);
    heartbeatAfter(2);
    reportAll(Phase.READING);
    assertThat(outcomes()).containsOnlyOnce(AttemptOutcome.PREEMPTED);
    assertThat(tasksOn(1)).containsExactly(2);
  }

  @Test
  void onlyTheLostPartitionsThatAreStillNeededAreRecomputed() {
    List<StageSettings> chain = List.of(stage("a", "input"), stage("b", "a"), stage("c", "b"));
    configure(
        ConfigOverrides.with(
            SmallCluster.config(),
            "job",
            ConfigOverrides.with(JobSettings.DEFAULT, "stages", chain)));
    completeMaps();
    reportAll(Phase.SUCCEEDED);
    report(1, Phase.SUCCEEDED);
    restart(1);
    assertThat(tasksOn(1)).as("its partition is committed").isEmpty();
    restart(0);
    for (int task : List.of(2, 5, 8)) {
      assertThat(tasksOn(0)).containsExactly(task);
      report(0, Phase.SUCCEEDED);
    }
  }

  private static StageSettings stage(String name, String from) {
    return new StageSettings(
        name,
        List.of(from),
        !from.equals("input"),
        Optional.empty(),
        Optional.empty(),
        TaskCost.DEFAULT);
  }
}
