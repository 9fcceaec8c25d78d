package dev.faultline.protocols.twophase.system;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.DoubtLevel;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Explains an overload that sustains itself: inquiries delay the decisions that would end them. */
final class InquiryOverloadCollector implements DiagnosticCollector {
  /** A shorter excess is a burst, which the coordinator works off. */
  private static final int MIN_PERIODS = 10;

  private final Duration inquiry;
  private final Duration serviceTime;

  /** The transactions in doubt at each participant; never iterated. */
  private final Map<NodeId, Long> levels = new HashMap<>();

  private long inDoubt;
  private long peak;
  private long changed;
  private long overloaded;
  private long longest;

  InquiryOverloadCollector(Duration inquiry, Duration serviceTime) {
    this.inquiry = inquiry;
    this.serviceTime = serviceTime;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(DoubtLevel.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    advanceTo(time);
    long level = ((DoubtLevel) fact).value();
    inDoubt += level - levels.getOrDefault(node, 0L);
    levels.put(node, level);
    peak = Math.max(peak, inDoubt);
  }

  private void advanceTo(long time) {
    boolean exceedsCapacity = serviceTime.multipliedBy(inDoubt).compareTo(inquiry) > 0;
    overloaded = exceedsCapacity ? overloaded + time - changed : 0;
    longest = Math.max(longest, overloaded);
    changed = time;
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    advanceTo(end);
    if (longest / MIN_PERIODS < inquiry.toNanos()) {
      return List.of();
    }
    return List.of(
        CommonDiagnostics.SETTING_UNSUITABLE
            .of(
                "participants were in doubt about up to "
                    + NumberFormats.count(peak)
                    + " transactions and asked about each every "
                    + Durations.format(inquiry)
                    + ", which alone overloads a server with this serviceTime")
            .withSubject("inquiry")
            .withRemedy("raise inquiry to 1m: real systems ask that rarely, or back off"));
  }
}
