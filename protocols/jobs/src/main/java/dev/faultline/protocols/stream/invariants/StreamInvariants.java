package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.PropertyStatus;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.kafka.KafkaFact;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.stream.StreamFact;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.connector.SinkFact;
import dev.faultline.protocols.stream.history.ConfiguredJobGuarantees;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The invariants of a job's data, which share a {@link JobChecker}. */
public final class StreamInvariants extends PropertyChecker {
  private static final String REFUSED =
      "Kafka refused to commit a transaction, whose results are lost";

  final CheckedProperty recordsInOrder =
      declare(
          "records-in-order",
          StreamFactSummarizer::ofData,
          "A record that is skipped, repeated or reordered between Kafka and its window changes a result without any error.");
  final CheckedProperty watermarks =
      declare(
          "watermarks",
          StreamFactSummarizer::ofData,
          "A watermark that runs ahead of an active partition closes windows early, so records that are on time are dropped as late.");
  final CheckedProperty windowResults =
      declare(
          "window-results",
          StreamFactSummarizer::ofData,
          "A window must fire when the watermark passes it, with exactly the records that reached it in time, also after a restore.");
  final CheckedProperty consistentCheckpoints =
      declare(
          "consistent-checkpoints",
          StreamFactSummarizer::ofCheckpoint,
          "A restart loses or repeats records unless the offsets and the state of all tasks in a checkpoint cover the same records.");
  final CheckedProperty restoresLatest =
      declare(
          "restores-latest",
          StreamFactSummarizer::ofLatestCheckpoint,
          "Output is committed when a checkpoint completes, so a restart from an older checkpoint would write that output again.");
  final CheckedProperty flushBeforeCheckpoint =
      declare(
          "flush-before-checkpoint",
          StreamFactSummarizer::ofCheckpoint,
          "A result from before a checkpoint is never computed again, so a crash loses it if Kafka has not acknowledged it.");
  final CheckedProperty commitAfterCheckpoint =
      declare(
          "commit-after-checkpoint",
          StreamFactSummarizer::ofCheckpoint,
          "After a commit before its checkpoint, a restart repeats the results. A late commit delays them, and loses them if the transaction times out.");
  final CheckedProperty transactionRecovery =
      declare(
          "transaction-recovery",
          StreamFactSummarizer::ofCheckpoint,
          "A sink must commit the transactions of its checkpoint and abort the later ones, or output is lost or blocks its readers.");
  final CheckedProperty noDuplicates =
      declare(
          "no-duplicates",
          StreamFactSummarizer::ofData,
          "With exactly-once checkpoints and a transactional sink, readers rely on getting each record once in each of its windows.");
  final CheckedProperty noLoss =
      declare(
          "no-loss",
          StreamFactSummarizer::ofData,
          "Each input record must be in the output for each of its closed windows, unless it came after the watermark.");
  private final CheckedProperty catchesUp =
      declare(
          "catches-up",
          StreamFactSummarizer::ofData,
          "Once the faults have ended, a job must run again, process its backlog and commit its output without an operator's help.");

  private final JobChecker job;
  private final ConfiguredJobGuarantees promises;

  private StreamInvariants(StreamJobSetup setup) {
    super(
        List.of(
            StreamFact.class,
            SinkFact.class,
            KafkaFact.class,
            KafkaFact.EndTxnRefused.class,
            Crashed.class));
    this.job = new JobChecker(setup, this);
    this.promises = new ConfiguredJobGuarantees(setup.config());
    boolean isTransactional = setup.config().connector().isTransactional();
    recordsInOrder.status(this::undecidedByKafkaLoss);
    consistentCheckpoints.onlyIf(promises.hasCheckpoints());
    restoresLatest.onlyIf(promises.hasCheckpoints());
    flushBeforeCheckpoint.onlyIf(promises.hasCheckpoints() && promises.flushes());
    commitAfterCheckpoint.onlyIf(isTransactional);
    transactionRecovery.onlyIf(isTransactional).status(this::undecidedByKafkaLoss);
    noDuplicates.onlyIf(promises.noDuplicates()).status(this::undecidedByKafkaLoss);
    noLoss.onlyIf(promises.noLoss()).checkedAtRest().status(this::statusOfNoLoss);
    catchesUp.checkedAtRest().status(() -> job.whyIncomplete().map(PropertyStatus::undecided));
  }

  /** Creates the invariants for the properties that the settings promise. */
  public static List<Invariant> all(StreamJobSetup setup) {
    return new StreamInvariants(setup).invariants();
  }

  private CheckedProperty declare(
      String name, Function<Fact, @Nullable FactAssertion> claims, String reason) {
    return property("stream/" + name, reason)
        .claims((fact, node) -> Optional.ofNullable(claims.apply(fact)));
  }

  /** The job has no consumer group and no transactional clients; the other facts are silent. */
  @Override
  protected List<Class<? extends Fact>> untraced() {
    return List.of(
        KafkaFact.GroupFact.class,
        KafkaFact.EndTxnRefused.class,
        KafkaFact.CommitRequested.class,
        KafkaFact.TransactionEnded.class,
        StreamFact.RecordEmitted.class,
        StreamFact.RecordProcessed.class,
        StreamFact.WatermarkEmitted.class,
        StreamFact.StatusEmitted.class,
        StreamFact.WatermarkAdvanced.class,
        SinkFact.SinkOpened.class,
        SinkFact.SinkFailed.class,
        SinkFact.SinkSnapshot.class,
        SinkFact.FencingRequested.class);
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    job.on(fact, node);
  }

  /**
   * Reports a violation unless Kafka has lost records, after which transactions' states are
   * unknown.
   */
  void transactionRecoveryViolated(ViolationMessage message) {
    if (job.kafkaLoss().isEmpty()) {
      transactionRecovery.violated(message);
    }
  }

  @Override
  protected boolean isQuiescent() {
    return job.kafkaLoss().isPresent() || job.backlog().isEmpty();
  }

  @Override
  protected void checkAtRest() {
    catchesUp.evaluated();
    if (job.kafkaLoss().isEmpty()) {
      Optional<String> backlog = job.backlog();
      backlog.ifPresent(what ->
          catchesUp.violated(
              ViolationMessage.of("the job did not catch up after the load ended: %s", what)));
      if (backlog.isEmpty() && promises.noLoss()) {
        job.missingOutput().ifPresent(noLoss::violated);
      }
    }
  }

  private Optional<PropertyStatus> undecidedByKafkaLoss() {
    return job.kafkaLoss().map(PropertyStatus::undecided);
  }

  private Optional<PropertyStatus> statusOfNoLoss() {
    Optional<String> incomplete = job.whyIncomplete().or(job::backlog);
    return incomplete.isEmpty() && job.hasRefusedOutput()
        ? Optional.of(PropertyStatus.notEnforced(REFUSED, REFUSED))
        : incomplete.map(PropertyStatus::undecided);
  }
}
