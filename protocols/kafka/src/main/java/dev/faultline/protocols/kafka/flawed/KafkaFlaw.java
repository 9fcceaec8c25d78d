package dev.faultline.protocols.kafka.flawed;

import dev.faultline.protocols.kafka.KafkaSafetyRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;

/** The injectable bugs of the protocol {@code kafka}, by id. */
public enum KafkaFlaw implements KnownFlaw<KafkaSafetyRules> {
  A03(
      "A new follower truncates its log to its own high watermark, and drops committed records.",
      "KIP-101, scenario 1") {
    @Override
    public KafkaSafetyRules rules() {
      return new KafkaSafetyRules() {
        @Override
        public long offsetToKeepAsFollower(long logEndOffset, long highWatermark) {
          return highWatermark;
        }
      };
    }
  },
  A07(
      "A replica that lost records in an unclean shutdown can still be elected.",
      "KIP-966, the last replica standing") {
    @Override
    public KafkaSafetyRules rules() {
      return new KafkaSafetyRules() {
        @Override
        public boolean staysEligibleAfterRestart(boolean shutDownCleanly) {
          return true;
        }
      };
    }
  },
  A08(
      "The controller elects an out-of-sync replica although unclean election is off.",
      "Kingsbury, Jepsen: Kafka, 2013") {
    @Override
    public KafkaSafetyRules rules() {
      return new KafkaSafetyRules() {
        @Override
        public boolean mayElectOutOfSync(boolean uncleanElectionEnabled) {
          return true;
        }
      };
    }
  },
  A09("A delayed write is appended after the abort marker of its transaction.", "KIP-890") {
    @Override
    public KafkaSafetyRules rules() {
      return new KafkaSafetyRules() {
        @Override
        public boolean mayAppendToTransaction(boolean isOngoing) {
          return true;
        }
      };
    }
  },
  A10(
      "A consumer commits offsets before it has processed the records.",
      "known from practice as at-most-once delivery; no one publication") {
    @Override
    public KafkaSafetyRules rules() {
      return new KafkaSafetyRules() {
        @Override
        public boolean commitsBeforeProcessing() {
          return true;
        }
      };
    }
  };

  private final String about;
  private final String source;

  KafkaFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
