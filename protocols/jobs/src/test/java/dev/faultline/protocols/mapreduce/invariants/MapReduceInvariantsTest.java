package dev.faultline.protocols.mapreduce.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.network.Locality;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact;
import dev.faultline.protocols.blocks.Edit;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.blocks.LocatedBlock;
import dev.faultline.protocols.blocks.MetadataFact;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.AttemptOutcome;
import dev.faultline.protocols.mapreduce.JobOutcome;
import dev.faultline.protocols.mapreduce.JobPaths;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptComputed;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptStopped;
import dev.faultline.protocols.mapreduce.MapReduceFact.CommitGranted;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchRepeated;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.InputLocated;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobAccepted;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFinished;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterSilent;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputRead;
import dev.faultline.protocols.mapreduce.MapReduceFact.SlotLeftFree;
import dev.faultline.protocols.mapreduce.MapReduceFact.StageSearched;
import dev.faultline.protocols.mapreduce.MapReduceFact.TaskRecovered;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerRegistered;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerSilent;
import dev.faultline.protocols.mapreduce.MapReduceRules;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.protocols.mapreduce.SmallCluster;
import dev.faultline.protocols.mapreduce.TaskLocality;
import dev.faultline.protocols.mapreduce.config.MapReduceConfig;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.protocols.mapreduce.job.SequentialJobOracle;
import dev.faultline.protocols.mapreduce.job.TestJobs;
import dev.faultline.protocols.mapreduce.speculation.SpeculationPolicy;
import dev.faultline.protocols.mapreduce.speculation.StragglerSearch;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job of two maps and two reduces, the tasks 0 to 3, on three workers. Both blocks are on n1. */
class MapReduceInvariantsTest {
  private static final MasterId MASTER = new MasterId(1, 1);
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final JobPlan PLAN = TestJobs.plan(TestJobs.job("sum", 2, 2));
  private static final String COMMITTED = JobPaths.committed(1);
  private static final String OUTPUT = JobPaths.output(1);

  private MapReduceConfig config = MapReduceConfig.DEFAULT;
  private String check = "";
  private int txid;

  @Test
  void findsOutputThatDiffersFromTheReference() {
    check = "correct-output";
    long block = cluster().inputDigest(0);
    SequentialJobOracle reference = new SequentialJobOracle(PLAN, cluster()::inputDigest);
    Fact correct = new AttemptComputed(id(0, 1), block, 0, reference.digest(0));
    finds("other data than its block", correct, new AttemptComputed(id(1, 1), block, 0, 0));
    finds("used 1 outputs", new AttemptComputed(id(2, 1), 0, 1, reference.digest(2)));
    finds("either its input was wrong", new AttemptComputed(id(2, 1), 0, 2, 7));
    FileStatus first = file(0, reference.digest(2));
    Fact complete = new OutputRead(1, List.of(first, file(1, reference.digest(3))));
    finds("1 output files instead of 2", complete, new OutputRead(1, List.of(first)));
    finds("partition 1 of the output", new OutputRead(1, List.of(first, file(1, 7))));
  }

  @Test
  void findsOutputThatIsNotCommittedExactlyOnce() {
    check = "committed-once";
    Fact commit = rename(COMMITTED, OUTPUT);
    Fact success = new JobFinished(1, JobOutcome.SUCCEEDED);
    finds("before its output was committed", success);
    finds("committed twice", commit, commit, success, rename(COMMITTED, OUTPUT));
    finds(
        "deleted after",
        commit,
        edit(new NameNodeCall.Delete(JobPaths.temporary(1))),
        edit(new NameNodeCall.Delete(JobPaths.job(1))));
    finds("files of two attempts", moveFile(1, 0), moveFile(1, 1), moveFile(2, 0));
  }

  @Test
  void findsCommitsWithoutExclusivePermission() {
    check = "atomic-commit";
    Fact grant = new CommitGranted(id(2, 1));
    Fact commit = rename(JobPaths.attempt(id(2, 1)), JobPaths.partition(COMMITTED, 0));
    finds("without the permission", commit);
    finds("1 output partitions instead of 2", grant, commit, rename(COMMITTED, OUTPUT));
    finds("visible separately", moveFile(1, 0));
    finds(
        "another attempt had that permission",
        grant,
        end(2, 1, AttemptOutcome.FAILED),
        new CommitGranted(id(2, 2)),
        new CommitGranted(id(2, 3)));
  }

  @Test
  void findsAnInvalidJobLifecycle() {
    check = "job-lifecycle";
    RequestId request = new RequestId(new Session(NodeId.of("c1"), 1), 1);
    Fact lost = new MasterLost(MASTER, N1, false, 10 * MINUTE);
    Fact second = new MasterStarted(new MasterId(1, 2));
    finds("a second time", new JobAccepted(1, request), new JobAccepted(2, request));
    finds("not declared lost", second);
    finds("started twice", lost, second, second);
    finds("mapreduce.am.max-attempts is", new MasterStarted(new MasterId(1, 3)));
    finds("declared lost after only", new MasterLost(MASTER, N1, false, 9 * MINUTE));
    finds(
        "the condition for that outcome did not hold",
        lost,
        new JobFinished(1, JobOutcome.MASTERS_LOST));
    finds(
        "two different outcomes",
        new JobFailed(MASTER, 0),
        new JobFinished(1, JobOutcome.TASK_FAILED),
        new JobFinished(1, JobOutcome.SUCCEEDED));
  }

  @Test
  void findsAWorkerBeyondItsLimits() {
    check = "worker-limits";
    Fact reduce = new AttemptStarted(id(2, 1));
    Fact fetch = new FetchStarted(id(2, 1), N2);
    finds(
        "3 attempts at once, but has only 2 slots",
        reduce,
        new AttemptStarted(id(0, 1)),
        new AttemptStarted(id(1, 1)));
    finds("5 parallel shuffle fetches", reduce, fetch, fetch, fetch, fetch, fetch, fetch);
    finds("holds no slot", reduce, new AttemptStopped(id(2, 1), false), fetch);
    finds(
        "fetching 9 bytes",
        reduce,
        fetch,
        new FetchEnded(id(2, 1), N2, 2, 9),
        new AttemptComputed(id(2, 1), 0, 2, 0));
  }

  @Test
  void findsAnAttemptThatMustNotBeScheduled() {
    check = "scheduling";
    finds("its task is complete", run(0, 1), succeed(0), run(0, 2));
    finds("it is not a speculative attempt", run(0, 1), run(0, 2));
    finds("slow start requires 5%", run(2, 1));
    finds("a failed task", run(0, 1), end(0, 1, AttemptOutcome.FAILED), run(1, 1));
    finds(
        "ramp-up limit allows only 1",
        lose(N2),
        lose(N3),
        run(0, 1),
        succeed(0),
        run(2, 1),
        run(3, 1));
    finds("was preempted", run(0, 1), succeed(0), run(2, 1), end(2, 1, AttemptOutcome.PREEMPTED));
    finds(
        "no incomplete task reads",
        new TaskRecovered(MASTER, 2, Optional.empty()),
        new TaskRecovered(MASTER, 3, Optional.empty()),
        run(0, 1));
  }

  @Test
  void findsAnAttemptThatIgnoresNearerInput() {
    check = "locality";
    Fact remote = new AttemptScheduled(id(0, 1), N2, TaskLocality.RACK_LOCAL, false, MINUTE, 0);
    finds(
        "locality that the job master reports",
        remote,
        new AttemptScheduled(id(1, 1), N2, TaskLocality.NODE_LOCAL, false, 0, 0));
    finds(
        "waited only 0s for a worker closer to the input, and must wait 3s",
        new AttemptScheduled(id(0, 1), N2, TaskLocality.RACK_LOCAL, false, 0, 0));
    finds("input closer to that worker", input(N1, N2), remote);
  }

  @Test
  void findsABackupBeyondTheLimits() {
    check = "backup-limits";
    Fact first = run(0, 1);
    Fact second = run(1, 1);
    Fact backup = backup(0, 2, N2, MINUTE);
    finds("waits for input or slots", first, backup);
    finds("no attempt of its stage has finished", first, second, backup);
    finds("original attempt runs on the same worker", first, backup(0, 2, N1, MINUTE));
    finds("2 running attempts", first, second, succeed(1), backup, backup(0, 3, N3, 2 * MINUTE));
    finds(
        "required pause of 15000ms",
        first,
        second,
        succeed(1),
        backup,
        end(0, 2, AttemptOutcome.FAILED),
        backup(0, 3, N3, MINUTE));
    speculation(SpeculationPolicy.HADOOP, true);
    finds("reached the limit", first, second, succeed(1), backup);
    speculation(SpeculationPolicy.LATE, true);
    finds("has run for only", first, second, backup(0, 2, N2, MINUTE - 1));
    finds("reached the limit", first, second, backup, backup(1, 2, N2, MINUTE));
    speculation(SpeculationPolicy.LATE, false);
    finds("speculation is off", first, second, backup);
  }

  @Test
  void findsMishandledFailures() {
    check = "failure-handling";
    Fact map = run(0, 1);
    Fact back = new WorkerRegistered(MASTER, N1);
    Fact fetch = new FetchFailed(id(2, 1), N1, List.of(0));
    finds("not registered", lose(N1), map);
    finds("has not been killed", map, lose(N1), back, run(1, 1));
    finds("still counts as available", map, succeed(0), lose(N1), back, run(1, 1));
    finds("declared lost after only", new WorkerLost(MASTER, N1, false, 9 * MINUTE));
    finds("TIMED_OUT, although the condition", map, end(0, 1, AttemptOutcome.TIMED_OUT));
    finds("only 2 failed fetches", map, succeed(0), fetch, fetch, new OutputLost(MASTER, 0, N1, 3));
    finds("only 1 failures", map, end(0, 1, AttemptOutcome.FAILED), new JobFailed(MASTER, 0));
    Stream<Fact> failures =
        Stream.of(1, 2, 3, 4)
            .flatMap(number -> Stream.of(run(0, number), end(0, number, AttemptOutcome.FAILED)));
    finds("has failed 4 times", Stream.concat(failures, Stream.of(run(0, 5))).toArray(Fact[]::new));
  }

  @Test
  void findsTimeoutsThatFireLate() {
    check = "job-lifecycle";
    finds(
        "was not declared lost after",
        new MasterSilent(MASTER, 10 * MINUTE - 1),
        new MasterSilent(MASTER, 10 * MINUTE));
    check = "worker-limits";
    finds(
        "has not timed out",
        new FetchRepeated(id(2, 1), 3 * MINUTE - 1),
        new FetchRepeated(id(2, 1), 3 * MINUTE));
    check = "failure-handling";
    config = SmallCluster.withHadoop("taskTimeout", Duration.ofMinutes(1));
    Fact silent = new WorkerSilent(MASTER, N1, MINUTE);
    finds("was not declared lost after", silent, new WorkerSilent(MASTER, N1, 10 * MINUTE));
    finds("has not timed out", run(0, 1), succeed(0), silent, run(1, 1), silent);
  }

  @Test
  void findsASlotLeftFreeWhileATaskWaits() {
    check = "scheduling";
    Fact free = new SlotLeftFree(MASTER, N2, 0);
    finds("left free", run(0, 1), free, new SlotLeftFree(MASTER, N2, MINUTE));
    finds("left free", run(0, 1), end(0, 1, AttemptOutcome.FAILED), free);
    finds("left free", run(0, 1), run(1, 1), free, succeed(0), free);
  }

  @ParameterizedTest
  @EnumSource(names = {"HADOOP", "PROGRESS_GAP", "LATE"})
  void findsWrongAndMissedStragglers(SpeculationPolicy policy) {
    check = "backup-limits";
    speculation(policy, true);
    finds("missed task 0", run(0, 1), run(1, 1), succeed(1), search(0.1, 0), search(0.1));
    finds(
        "selected task 0, which is no straggler",
        run(0, 1),
        run(1, 1),
        new AttemptEnded(id(1, 1), AttemptOutcome.SUCCEEDED, 0, 2 * MINUTE),
        search(0.9),
        search(0.9, 0));
  }

  @Test
  void findsAnOmittedBackup() {
    check = "backup-limits";
    Fact free = new SlotLeftFree(MASTER, N2, MINUTE);
    finds(
        "should have started a speculative attempt", run(0, 1), run(1, 1), free, succeed(1), free);
    finds(
        "should have started a speculative attempt",
        run(0, 1),
        run(1, 1),
        succeed(1),
        search(0.9),
        free,
        search(0.1, 0),
        new SlotLeftFree(MASTER, N1, MINUTE),
        free);
  }

  /** Task 0 has reached this score in a minute. */
  private static Fact search(double score, Integer... stragglers) {
    return new StageSearched(
        MASTER,
        new StragglerSearch(
            0,
            MINUTE,
            List.of(new StragglerSearch.Running(0, 0, score, MINUTE)),
            List.of(stragglers)));
  }

  /** Asserts that the last fact, and no earlier one, violates the check. */
  private void finds(String message, Fact... facts) {
    Invariant invariant =
        MapReduceInvariants.all(cluster()).stream()
            .filter(each -> each.name().equals("mapreduce/" + check))
            .findFirst()
            .orElseThrow();
    List<Fact> all =
        new ArrayList<>(
            List.of(
                new BlockFact.TopologyLoaded(Collections.nCopies(3, new Locality("", "", "r1"))),
                input(N1, N1)));
    Stream.of(N1, N2, N3).forEach(worker -> all.add(new WorkerRegistered(MASTER, worker)));
    all.addAll(List.of(facts));
    InvariantRunner invariantRunner = new InvariantRunner(List.of(invariant));
    for (int event = 0; event < all.size(); event++) {
      assertThat(invariantRunner.violations()).isEmpty();
      invariantRunner.on(all.get(event), N1, event, event);
    }
    assertThat(invariantRunner.violations())
        .map(Violation::message)
        .singleElement()
        .asString()
        .contains(message);
    assertThat(
            invariantRunner.violations().getFirst().evidence().stream()
                .map(seen -> invariant.claim(seen.fact(), seen.node()).orElseThrow().subject())
                .distinct())
        .hasSize(1);
  }

  /** Selects a policy, without a minimum number of allowed backups. */
  private void speculation(SpeculationPolicy policy, boolean maps) {
    config =
        new MapReduceConfig(
            config.job(),
            TestJobs.speculation(policy, maps, 0),
            config.slots(),
            config.localityWait(),
            config.heartbeatInterval(),
            config.filesPerTask(),
            config.hadoop(),
            config.storage());
  }

  private MapReduceClusterSetup cluster() {
    return MapReduceClusterSetup.of(
        config,
        PLAN,
        new MapReduceRules(),
        Stream.of("n1", "n2", "n3", "a1", "y1", "m1", "j1").map(NodeId::of).toList());
  }

  private static Fact input(NodeId... holders) {
    return new InputLocated(
        MASTER,
        Stream.of(holders)
            .map(holder -> new LocatedBlock(new Block(0, 0, 1, 0), List.of(holder)))
            .toList());
  }

  private static AttemptId id(int task, int number) {
    return new AttemptId(MASTER, task, number);
  }

  private static Fact run(int task, int number) {
    return new AttemptScheduled(id(task, number), N1, TaskLocality.NODE_LOCAL, false, 0, 0);
  }

  private static Fact backup(int task, int number, NodeId worker, long time) {
    return new AttemptScheduled(id(task, number), worker, TaskLocality.RACK_LOCAL, true, 0, time);
  }

  private static Fact end(int task, int number, AttemptOutcome outcome) {
    return new AttemptEnded(id(task, number), outcome, 0, MINUTE);
  }

  private static Fact succeed(int task) {
    return end(task, 1, AttemptOutcome.SUCCEEDED);
  }

  private static Fact lose(NodeId worker) {
    return new WorkerLost(MASTER, worker, true, 0);
  }

  private static FileStatus file(int partition, long digest) {
    return new FileStatus(
        JobPaths.file(JobPaths.partition(OUTPUT, partition), 0),
        PLAN.output().outputBytes(),
        digest,
        false);
  }

  private Fact moveFile(int attempt, int file) {
    return rename(
        JobPaths.file(JobPaths.attempt(id(2, attempt)), file),
        JobPaths.file(JobPaths.partition(OUTPUT, 0), file));
  }

  private Fact rename(String from, String to) {
    return edit(new NameNodeCall.Rename(from, to, false));
  }

  private Fact edit(NameNodeCall.Mutation mutation) {
    return new MetadataFact.EditApplied(
        ++txid,
        new Edit(Optional.empty(), 0, mutation),
        Optional.of(new NameNodeCallResult.Done(FileOperationStatus.OK)));
  }
}
