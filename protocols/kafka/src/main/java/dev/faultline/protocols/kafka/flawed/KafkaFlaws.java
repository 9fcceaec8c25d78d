package dev.faultline.protocols.kafka.flawed;

import dev.faultline.protocols.kafka.KafkaSafetyRules;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Flaw;

/** The injectable bugs of the protocol {@code kafka}. */
public final class KafkaFlaws {
  private KafkaFlaws() {}

  /** Declares the flaws in a protocol's spec, and returns that spec. */
  public static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "A03",
            "A new follower truncates its log to its own high watermark, and drops committed records.",
            "KIP-101, scenario 1"),
        () ->
            new KafkaSafetyRules() {
              @Override
              public long offsetToKeepAsFollower(long logEndOffset, long highWatermark) {
                return highWatermark;
              }
            });
    spec.flaw(
        new Flaw(
            "A07",
            "A replica that lost records in an unclean shutdown can still be elected.",
            "KIP-966, the last replica standing"),
        () ->
            new KafkaSafetyRules() {
              @Override
              public boolean staysEligibleAfterRestart(boolean shutDownCleanly) {
                return true;
              }
            });
    spec.flaw(
        new Flaw(
            "A08",
            "The controller elects an out-of-sync replica although unclean election is off.",
            "Kingsbury, Jepsen: Kafka, 2013"),
        () ->
            new KafkaSafetyRules() {
              @Override
              public boolean mayElectOutOfSync(boolean uncleanElectionEnabled) {
                return true;
              }
            });
    spec.flaw(
        new Flaw(
            "A09",
            "A delayed write is appended after the abort marker of its transaction.",
            "KIP-890"),
        () ->
            new KafkaSafetyRules() {
              @Override
              public boolean mayAppendToTransaction(boolean isOngoing) {
                return true;
              }
            });
    spec.flaw(
        new Flaw(
            "A10",
            "A consumer commits offsets before it has processed the records.",
            "known from practice as at-most-once delivery; no one publication"),
        () ->
            new KafkaSafetyRules() {
              @Override
              public boolean commitsBeforeProcessing() {
                return true;
              }
            });
    return spec;
  }
}
