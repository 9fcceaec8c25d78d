package dev.faultline.protocols.clocks.system;

import dev.faultline.protocols.clocks.ClockRules;
import dev.faultline.protocols.clocks.HybridTime;
import dev.faultline.protocols.clocks.Timestamps;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import java.util.ArrayList;
import java.util.List;

/** The injectable bugs of the protocol {@code logical-clocks}, one for each logical clock. */
enum ClockFlaw implements KnownFlaw<ClockRules> {
  V01(
      "A receiver sets its Lamport clock to the message's timestamp instead of beyond it.",
      "violates rule IR2 of Lamport, 1978") {
    @Override
    public ClockRules rules() {
      return new ClockRules() {
        @Override
        protected long lamportReceive(long own, long sent) {
          return Math.max(own + 1, sent);
        }
      };
    }
  },

  V02(
      "A receiver merges only the sender's entry of a vector, and so misses indirect causes.",
      "known from practice; no one publication") {
    @Override
    public ClockRules rules() {
      return new ClockRules() {
        @Override
        protected List<Integer> vectorMerge(List<Integer> own, List<Integer> sent, int sender) {
          List<Integer> merged = new ArrayList<>(own);
          merged.set(sender, Math.max(own.get(sender), sent.get(sender)));
          return merged;
        }
      };
    }
  },

  V03(
      "After a restart, the hybrid clock starts from the wall clock, which may be behind it.",
      "known from practice; no one publication") {
    @Override
    public ClockRules rules() {
      return new ClockRules() {
        @Override
        protected Timestamps restore(Timestamps logged) {
          return new Timestamps(
              logged.lamport(), logged.vector(), HybridTime.INITIAL, logged.wallMicros());
        }
      };
    }
  };

  private final String about;
  private final String source;

  ClockFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
