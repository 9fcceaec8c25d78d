package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.PropertyStatus;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.Appended;
import dev.faultline.protocols.kafka.KafkaFact.Assigned;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.Committed;
import dev.faultline.protocols.kafka.KafkaFact.Processed;
import dev.faultline.protocols.kafka.KafkaFact.Resumed;
import dev.faultline.protocols.kafka.KafkaFact.TransactionEnded;
import dev.faultline.protocols.kafka.KafkaFact.WorkPending;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.PerClassCache;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The invariants of one run, which all need the same reconstruction of the logs. */
public final class KafkaInvariants extends PropertyChecker {
  private final PerClassCache<long[]> factCounts = new PerClassCache<>(type -> new long[1]);

  final CheckedProperty oneLeaderPerEpoch =
      declare(
              "one-leader-per-epoch",
              BecameLeader.class,
              "Two leaders in one epoch write different records that followers cannot tell apart.")
          .claims(KafkaFactSummarizer::ofReplicas);
  final CheckedProperty logMatching =
      declare(
          "log-matching",
          Appended.class,
          "Replicas that agree on a record but not on those before it give consumers different logs.");
  final CheckedProperty candidateCompleteness =
      declare(
              "candidate-completeness",
              Committed.class,
              "A replica that can be elected without a committed record loses it by becoming leader.")
          .claims(KafkaFactSummarizer::ofReplicas);
  final CheckedProperty committedIsReplicated =
      declare(
              "committed-is-replicated",
              Committed.class,
              "A record on fewer replicas or disks than the settings demand survives fewer failures than promised.")
          .claims(KafkaFactSummarizer::ofReplicas);
  final CheckedProperty acknowledgedIsCommitted =
      declare(
          "acknowledged-is-committed",
          Acknowledged.class,
          "With acks=all, a record that is acknowledged before it is committed can be lost in a failover.");
  final CheckedProperty noDuplicates =
      declare(
          "no-duplicates",
          Acknowledged.class,
          "An idempotent producer must not write a record twice, however often it retries.");
  final CheckedProperty partitionOrder =
      declare(
          "partition-order",
          Acknowledged.class,
          "Consumers rely on seeing the records of a producer in the order in which it sent them.");
  final CheckedProperty atomicTransactions =
      declare(
          "atomic-transactions",
          TransactionEnded.class,
          "Consumers must see all records of a transaction that committed, and none of any other.");
  final CheckedProperty noHangingTransaction =
      declare(
          "no-hanging-transaction",
          TransactionEnded.class,
          "A write that no marker will ever end blocks read_committed consumers for good.");
  final CheckedProperty readsAreCommitted =
      declare(
          "reads-are-committed",
          Processed.class,
          "A consumer must not act on a record that can still be truncated or, with read_committed, aborted.");
  final CheckedProperty oneOwnerPerGeneration =
      declare(
          "one-owner-per-generation",
          Assigned.class,
          "Two members that own one partition both process its records.");
  final CheckedProperty atLeastOnce =
      declare(
          "at-least-once",
          Processed.class,
          "A group that moves past a record without processing it never returns to it.");
  final CheckedProperty resumesAtCommittedOffset =
      declare(
          "resumes-at-committed-offset",
          Resumed.class,
          "A consumer that starts anywhere but at the committed offset repeats or skips records.");
  final CheckedProperty noEvictionLoop =
      declare(
              "no-eviction-loop",
              Processed.class,
              "A consumer whose poll outlasts the maximum poll interval cannot commit, and gets the same records without end.")
          .claims(KafkaFactSummarizer::ofEvictions);
  final CheckedProperty catchesUp =
      declare(
              "catches-up",
              Committed.class,
              "Once faults have ended, every replica must be in sync again and every group whose polls fit its timeouts must reach the end of the log.")
          .claims(KafkaFactSummarizer::ofReplicas)
          .checkedAtRest();

  private final KafkaClusterSetup setup;
  private @Nullable KafkaInvariantChecker cluster;

  private KafkaInvariants(KafkaClusterSetup setup) {
    super(List.of(KafkaFact.class, Crashed.class, WorkPending.class));
    this.setup = setup;
    ProducerConfig producer = setup.config().producer();
    List<ResolvedConsumerGroup> groups = setup.plan().groups();
    boolean hasTransactions = setup.config().usesTransactions();
    acknowledgedIsCommitted
        .onlyIf(producer.acks() == Acks.ALL)
        .status(waiver(PartialCheckReasons::ofRecords));
    noDuplicates
        .onlyIf(ConfiguredGuarantees.writesOnce(producer))
        .status(waiver(PartialCheckReasons::ofDuplicates));
    partitionOrder.onlyIf(producer.isIdempotent()).status(waiver(PartialCheckReasons::ofOrder));
    atomicTransactions
        .onlyIf(hasTransactions && setup.broker().bumpsEpochPerTransaction())
        .status(waiver(PartialCheckReasons::ofAtomicity));
    noHangingTransaction
        .onlyIf(hasTransactions)
        .status(waiver(PartialCheckReasons::ofTransactionEnds));
    readsAreCommitted.onlyIf(!groups.isEmpty()).status(waiver(PartialCheckReasons::ofRecords));
    oneOwnerPerGeneration
        .onlyIf(!groups.isEmpty())
        .status(waiver(PartialCheckReasons::ofGroupState));
    atLeastOnce
        .onlyIf(groups.stream().anyMatch(group -> !group.async()))
        .status(waiver(PartialCheckReasons::ofProcessing));
    resumesAtCommittedOffset
        .onlyIf(!groups.isEmpty())
        .status(waiver(PartialCheckReasons::ofGroupState));
    noEvictionLoop.onlyIf(groups.stream().anyMatch(ConfiguredGuarantees::outlastsPollInterval));
    catchesUp.status(waiver(PartialCheckReasons::ofCatchingUp));
  }

  /** Creates the invariants for the properties that the settings promise. */
  public static List<Invariant> of(KafkaClusterSetup setup) {
    return new KafkaInvariants(setup).invariants();
  }

  /** Declares a property that a run has tested once for each fact of the class {@code subject}. */
  private CheckedProperty declare(String name, Class<? extends KafkaFact> subject, String reason) {
    return property("kafka/" + name, reason)
        .countedBy(() -> factCounts.get(subject)[0])
        .claims(KafkaFactSummarizer::ofCommits);
  }

  private Supplier<Optional<PropertyStatus>> waiver(
      Function<PartialCheckReasons, Optional<String>> reason) {
    return () ->
        reason
            .apply(new PartialCheckReasons(setup, cluster(), wasCheckedAtRest()))
            .map(PropertyStatus::waived);
  }

  /** The checker is created on demand, because invariants are often created just to be listed. */
  private KafkaInvariantChecker cluster() {
    if (cluster == null) {
      cluster = new KafkaInvariantChecker(setup, this);
    }
    return cluster;
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    factCounts.get(fact.getClass())[0]++;
    cluster().on(fact, node);
  }

  @Override
  protected void checkAtRest() {
    cluster().checkCaughtUp();
  }

  @Override
  protected boolean isQuiescent() {
    return !cluster().hasPendingWork() && super.isQuiescent();
  }
}
