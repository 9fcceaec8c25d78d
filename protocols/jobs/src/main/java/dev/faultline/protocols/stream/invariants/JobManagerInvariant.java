package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.stream.StreamFact.JobManagerStarted;
import dev.faultline.protocols.stream.TimingFact.ClockRead;
import dev.faultline.protocols.stream.TimingFact.HeartbeatsRequested;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An invariant on the timing of the job manager, by its own clock, which may drift. */
abstract class JobManagerInvariant extends RootCauseInvariant {
  final FlinkConfig config;

  /** The job manager's time at the current fact, in nanoseconds. */
  long now;

  private OptionalLong previousHeartbeats = OptionalLong.empty();

  JobManagerInvariant(
      String name, String reason, FlinkConfig config, List<Class<? extends Fact>> observed) {
    super(
        "stream/" + name,
        reason,
        Stream.concat(
                observed.stream(),
                Stream.of(ClockRead.class, HeartbeatsRequested.class, JobManagerStarted.class))
            .toList());
    this.config = config;
  }

  /** Forgets the previous incarnation of the job manager. */
  abstract void reset();

  abstract void check(Fact fact, Verdicts verdicts);

  /**
   * Checks that everything due before a time has happened. A pause delays timers but keeps their
   * order, so that time is the previous round of heartbeats, not the present.
   */
  abstract void checkDueBefore(long time, Verdicts verdicts);

  @Override
  public final void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case ClockRead(long nanoTime) -> now = nanoTime;
      case JobManagerStarted started -> {
        previousHeartbeats = OptionalLong.empty();
        reset();
      }
      case HeartbeatsRequested round -> {
        previousHeartbeats.ifPresent(time -> checkDueBefore(time, verdicts));
        previousHeartbeats = OptionalLong.of(now);
      }
      default -> check(fact, verdicts);
    }
  }

  @Override
  public final Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return observes().contains(fact.getClass()) && !(fact instanceof ClockRead)
        ? Optional.of(new FactAssertion("the job manager", fact.describe()))
        : Optional.empty();
  }

  static void require(boolean holds, Verdicts verdicts, String format, Object... args) {
    if (!holds) {
      violated(verdicts, format, args);
    }
  }

  static void require(boolean holds, Verdicts verdicts, Supplier<ViolationMessage> message) {
    if (!holds) {
      violated(verdicts, message.get());
    }
  }
}
