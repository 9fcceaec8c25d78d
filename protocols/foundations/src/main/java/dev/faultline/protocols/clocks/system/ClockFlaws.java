package dev.faultline.protocols.clocks.system;

import dev.faultline.protocols.clocks.HybridTime;
import dev.faultline.protocols.clocks.LogicalClockRules;
import dev.faultline.protocols.clocks.Timestamps;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Flaw;
import java.util.ArrayList;
import java.util.List;

/** The injectable bugs of the protocol {@code logical-clocks}, one for each logical clock. */
final class ClockFlaws {
  private ClockFlaws() {}

  static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "V01",
            "A receiver sets its Lamport clock to the message's timestamp instead of beyond it.",
            "violates rule IR2 of Lamport, 1978"),
        () ->
            new LogicalClockRules() {
              @Override
              protected long lamportReceive(long own, long sent) {
                return Math.max(own + 1, sent);
              }
            });
    spec.flaw(
        new Flaw(
            "V02",
            "A receiver merges only the sender's entry of a vector, and so misses indirect causes.",
            "known from practice; no one publication"),
        () ->
            new LogicalClockRules() {
              @Override
              protected List<Integer> vectorMerge(
                  List<Integer> own, List<Integer> sent, int sender) {
                List<Integer> merged = new ArrayList<>(own);
                merged.set(sender, Math.max(own.get(sender), sent.get(sender)));
                return merged;
              }
            });
    spec.flaw(
        new Flaw(
            "V03",
            "After a restart, the hybrid clock starts from the wall clock, which may be behind it.",
            "known from practice; no one publication"),
        () ->
            new LogicalClockRules() {
              @Override
              protected Timestamps restore(Timestamps logged) {
                return new Timestamps(
                    logged.lamport(), logged.vector(), HybridTime.INITIAL, logged.wallMicros());
              }
            });
    return spec;
  }
}
