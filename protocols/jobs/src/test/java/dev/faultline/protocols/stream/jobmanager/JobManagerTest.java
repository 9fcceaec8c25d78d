package dev.faultline.protocols.stream.jobmanager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.TestJobs;
import dev.faultline.protocols.stream.config.RestartStrategy;
import dev.faultline.protocols.stream.connector.SinkState;
import dev.faultline.protocols.stream.connector.SourceOffset;
import dev.faultline.protocols.stream.rpc.Checkpoint.SourceState;
import dev.faultline.protocols.stream.rpc.Checkpoint.WindowState;
import dev.faultline.protocols.stream.rpc.StreamMessage;
import dev.faultline.protocols.stream.rpc.StreamMessage.DisconnectTaskManager;
import dev.faultline.protocols.stream.rpc.StreamMessage.HeartbeatRequest;
import dev.faultline.protocols.stream.rpc.StreamMessage.HeartbeatResponse;
import dev.faultline.protocols.stream.rpc.StreamMessage.RegisterTaskManager;
import dev.faultline.protocols.stream.rpc.StreamMessage.TaskFrame;
import dev.faultline.protocols.stream.rpc.StreamMessage.TasksStopped;
import dev.faultline.protocols.stream.rpc.TaskMessage;
import dev.faultline.protocols.stream.rpc.TaskMessage.AcknowledgeSource;
import dev.faultline.protocols.stream.rpc.TaskMessage.AcknowledgeWindow;
import dev.faultline.protocols.stream.rpc.TaskMessage.NotifyCheckpointComplete;
import dev.faultline.protocols.stream.rpc.TaskMessage.TaskRunning;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobManagerTest {
  private static final NodeId T1 = NodeId.of("t1");
  private static final NodeId T2 = NodeId.of("t2");
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final List<SourceOffset> OFFSETS = List.of(new SourceOffset(0, 7));

  private final FakeContext<StreamMessage> context = new FakeContext<>("j1");
  private final StreamJobSetup setup =
      TestJobs.setup(
          Map.of(
              "execution.checkpointing.interval",
              SECOND,
              "restart-strategy.type",
              RestartStrategy.FIXED_DELAY));
  private JobManagerNode node = new JobManagerNode(context, setup);
  private long sequence;

  @BeforeEach
  void runTheJob() {
    JobManagerNode.format(context.disk());
    boot();
    fromTasks(new TaskRunning(0));
  }

  private void boot() {
    node = new JobManagerNode(context, setup);
    node.start();
    context.fakeDisk().completeSyncs();
    answerHeartbeats(1);
  }

  private void answerHeartbeats(long instance) {
    for (FakeContext.Sent<StreamMessage> sent : context.takeSent().reversed()) {
      if (sent.message() instanceof HeartbeatRequest request) {
        node.receive(
            NodeId.of(sent.to()),
            new HeartbeatResponse(request.jobManager(), request.number(), instance));
      }
    }
  }

  private void fromTasks(TaskMessage message) {
    node.receive(T1, new TaskFrame(message, 1, sequence++));
  }

  private void runFor(Duration time) {
    context.runFor(time);
    context.fakeDisk().completeSyncs();
  }

  private void acknowledgeFirstCheckpoint() {
    runFor(SECOND);
    fromTasks(new AcknowledgeSource(1, 0, new SourceState(OFFSETS, List.of())));
    assertThat(context.fakeDisk().openSyncs()).isZero();
    fromTasks(
        new AcknowledgeWindow(1, 0, new WindowState(List.of(), SinkState.INITIAL, List.of())));
  }

  private List<JobStarted> starts() {
    return context.facts().stream()
        .filter(JobStarted.class::isInstance)
        .map(JobStarted.class::cast)
        .toList();
  }

  @Test
  void tasksAreNotifiedOnlyOfADurableCheckpoint() {
    acknowledgeFirstCheckpoint();
    assertThat(context.takeSent())
        .noneMatch(sent -> Envelope.open(sent.message()) instanceof NotifyCheckpointComplete);
    context.fakeDisk().completeSyncs();
    assertThat(context.takeSent())
        .anyMatch(sent -> Envelope.open(sent.message()) instanceof NotifyCheckpointComplete);
  }

  @Test
  void aCheckpointThatIsBeingStoredAtAFailureIsRestored() {
    acknowledgeFirstCheckpoint();
    node.receive(T1, new DisconnectTaskManager(1));
    runFor(SECOND);
    assertThat(starts()).endsWith(new JobStarted(2, 1, OFFSETS, List.of(T2)));
  }

  @Test
  void aNewIncarnationRestoresTheLatestCheckpoint() {
    acknowledgeFirstCheckpoint();
    context.fakeDisk().completeSyncs();
    boot();
    assertThat(starts()).endsWith(new JobStarted(2, 1, OFFSETS, List.of(T1)));
  }

  @Test
  void aRestartedTaskManagerFailsItsTasksAtOnce() {
    node.receive(T1, new RegisterTaskManager());
    answerHeartbeats(2);
    assertThat(context.facts())
        .contains(new JobFailed(1, FailureCause.TASK_MANAGER_RESTARTED, false));
  }

  @Test
  void aJobWithoutRestartsLeftStaysFailedAcrossIncarnations() {
    for (int attempt = 1; attempt <= 2; attempt++) {
      node.receive(T1, new TasksStopped(attempt, FailureCause.SINK_FAILED));
      runFor(SECOND);
    }
    boot();
    assertThat(context.facts()).contains(new JobFailed(2, FailureCause.SINK_FAILED, true));
    assertThat(starts()).hasSize(2);
  }

  @Test
  void aBlankDiskEndsTheJob() {
    FakeContext<StreamMessage> wiped = new FakeContext<>("j1");
    new JobManagerNode(wiped, setup).start();
    assertThat(wiped.facts()).contains(new JobFailed(0, FailureCause.METADATA_LOST, true));
  }

  @Test
  void theBackoffGrowsToItsLimitAndResetsAfterAnHour() {
    RestartBackoff backoff =
        new RestartBackoff(
            TestJobs.config(
                    Map.of(
                        "execution.checkpointing.interval",
                        SECOND,
                        "restart-strategy.exponential-delay.jitter-factor",
                        0.0,
                        "restart-strategy.exponential-delay.max-backoff",
                        Duration.ofSeconds(3)))
                .flink());
    assertThat(
            LongStream.of(0, 1, 2, 3, 60)
                .mapToObj(minute ->
                    backoff
                        .onFailure(Duration.ofMinutes(minute).toNanos(), context.random())
                        .orElseThrow()
                        .toMillis()))
        .containsExactly(1_000L, 1_500L, 2_250L, 3_000L, 1_000L);
  }
}
