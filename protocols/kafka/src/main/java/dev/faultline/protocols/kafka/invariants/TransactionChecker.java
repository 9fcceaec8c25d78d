package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.kafka.config.BrokerConfig;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks that the producer and all partitions of a transaction agree on its outcome. */
final class TransactionChecker {
  private final KafkaInvariants invariants;
  private final Set<ProducerEpoch> commitRequested = new HashSet<>();
  private final Map<ProducerEpoch, Boolean> committed = new HashMap<>();
  private boolean promised;
  private boolean mayHang;

  /** In transaction version 1 a delayed request can end the next transaction (KIP-890). */
  TransactionChecker(BrokerConfig config, KafkaInvariants invariants) {
    this.invariants = invariants;
    this.promised = config.bumpsEpochPerTransaction();
  }

  boolean arePromised() {
    return promised;
  }

  /** Ends the promise: the lost records may have been markers, offsets or decisions. */
  void committedRecordsLost() {
    promised = false;
    mayHang = true;
  }

  /** In version 1, a deposed coordinator can still verify a write whose transaction has ended. */
  void coordinatorChanged() {
    mayHang |= !promised;
  }

  boolean mustEnd() {
    return !mayHang;
  }

  void commitRequested(ProducerEpoch transaction) {
    commitRequested.add(transaction);
  }

  /** Records the outcome that a partition or the producer has seen. */
  void decided(ProducerEpoch transaction, boolean commit, Object where) {
    Boolean earlier = committed.put(transaction, commit);
    if (promised && commit && !commitRequested.contains(transaction)) {
      invariants.atomicTransactions.violated(
          ViolationMessage.of(
              "a transaction was committed at %s, although its producer did not ask to commit it",
              where));
    } else if (promised && earlier != null && earlier != commit) {
      invariants.atomicTransactions.violated(
          ViolationMessage.of(
              "a transaction was %s at %s, but had the opposite outcome elsewhere",
              commit ? "committed" : "aborted", where));
    }
  }
}
