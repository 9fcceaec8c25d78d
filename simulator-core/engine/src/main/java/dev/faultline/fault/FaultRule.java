package dev.faultline.fault;

import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;

/**
 * A recurring fault. During the run, a rule expands into explicit {@link FaultAction}s named {@code
 * id.1}, {@code id.2}, …; they are recorded and replace the rule in a replay.
 *
 * @param id unique in the run
 * @param schedule when the rule fires
 * @param duration the duration of each action, drawn each time; empty for the rest of the fault
 *     phase
 * @param effect the effect of each action
 */
public record FaultRule(
    String id, Schedule schedule, Optional<DurationRange> duration, Effect effect) {
  /** Returns the id of the n-th fault that this rule generates. */
  String idOf(long number) {
    return id + "." + number;
  }

  /** Returns the id of the rule that generated a fault, or the fault's own id if no rule did. */
  public static String idOf(String action) {
    int dot = action.length() - 1;
    while (dot > 0 && action.charAt(dot) >= '0' && action.charAt(dot) <= '9') {
      dot--;
    }
    boolean isNumbered = dot > 0 && dot < action.length() - 1 && action.charAt(dot) == '.';
    return isNumbered ? action.substring(0, dot) : action;
  }

  /** When a rule fires, in virtual time. An empty {@code until} is the end of the fault phase. */
  public sealed interface Schedule {
    Duration from();

    Optional<Duration> until();
  }

  /** Fires at {@code from}, and then once per period. */
  public record Every(Duration period, Duration from, Optional<Duration> until)
      implements Schedule {
    public Every {
      if (period.isNegative() || period.isZero()) {
        throw new IllegalArgumentException(
            "every: must be above 0, got " + Durations.format(period));
      }
      Require.notNegative("from", from);
    }
  }

  /**
   * Fires at random, after exponentially distributed waits.
   *
   * @param rate the inverse of the mean wait
   * @param stability the minimum time between the end of one action and the start of the next
   */
  public record AtRandom(Rate rate, Duration stability, Duration from, Optional<Duration> until)
      implements Schedule {
    public AtRandom {
      Require.notNegative("stability", stability);
      Require.notNegative("from", from);
    }
  }

  /**
   * Injects a fault with some probability whenever a trigger occurs. At most one of the rule's
   * faults is active at a time.
   *
   * @param trigger the event that the rule reacts to
   * @param chance the probability that an occurrence of the trigger leads to a fault
   * @param stability the minimum time between the end of one fault and the next trigger
   */
  public record Each(
      Trigger trigger, Share chance, Duration stability, Duration from, Optional<Duration> until)
      implements Schedule {
    public Each {
      Require.notNegative("stability", stability);
      Require.notNegative("from", from);
    }
  }

  /** The event that a rule reacts to. */
  public sealed interface Trigger {
    /** Returns the only node whose events count, or empty for any node. */
    Optional<NodeId> node();
  }

  /**
   * Triggers on a fact, a message or a call.
   *
   * @param after the delay until the fault, drawn each time
   */
  public record EventOccurred(EventTrigger event, Optional<NodeId> node, DurationRange after)
      implements Trigger {}

  /** Triggers when a disk sync reaches the given point. */
  public record DiskReached(StartCondition.DiskPoint point, Optional<NodeId> node)
      implements Trigger {}
}
