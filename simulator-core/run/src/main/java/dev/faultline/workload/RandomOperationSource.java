package dev.faultline.workload;

import dev.faultline.history.Operation;
import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.service.Chooser;
import dev.faultline.service.Service;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Generates one client's operations from random numbers that are keyed by the client and the
 * operation's number. The operations are thus independent of other clients and of earlier outcomes,
 * unless the service uses those.
 */
final class RandomOperationSource implements OperationSource {
  private static final long WORK = -1;
  private static final long KEY = 0;
  private static final long KIND = 1;

  /** The first operation number after the fault phase, distinct from all earlier numbers. */
  private static final long FIRST_AFTER_FAULTS = 1_000_000_000_000L;

  private final NodeId client;
  private final int index;
  private final boolean isClosedLoop;
  private final OperationMix mix;
  private final Choices choices;
  private final ArrivalSchedule schedule;
  private final LongUnaryOperator pacer;
  private final Map<String, String> lastWritten = new HashMap<>();
  private long timed;
  private long number;
  private long time;

  /**
   * Creates the generator for the client at this index, from 0, starting at a virtual time.
   *
   * @param pacer returns when an operation that is ready at some time is scheduled
   */
  RandomOperationSource(
      NodeId client,
      int index,
      WorkloadSettings settings,
      OperationMix mix,
      Choices choices,
      long start,
      LongUnaryOperator pacer) {
    this.pacer = pacer;
    this.client = client;
    this.index = index;
    this.isClosedLoop = settings.isClosedLoop();
    this.mix = mix;
    this.choices = choices;
    this.schedule = ArrivalSchedule.of(settings, index, start);
    this.time = start;
    this.number = start == 0 ? 0 : FIRST_AFTER_FAULTS;
    this.timed = number;
  }

  void skipNumbers(long count) {
    number += count;
  }

  @Override
  public long next(long lastEnded) {
    // An open loop that begins after a set-up leaves out the earlier arrivals.
    do {
      long bits = choices.bits(Decision.OPERATION_TIME, client.key(), ++timed, 0);
      time = pacer.applyAsLong(schedule.after(isClosedLoop ? lastEnded : time, bits));
    } while (time < lastEnded);
    return time;
  }

  @Override
  public Record operation(Optional<Operation> last) {
    number++;
    Service.Kind kind = mix.kind(bits(KIND));
    Choice choice = new Choice(kind, last);
    Record operation = mix.generator().next(index, kind, choice);
    if (choice.written != null) {
      lastWritten.put(choice.key(), choice.written);
    }
    return operation;
  }

  /** Draws the random arguments of one operation, each on first use. */
  private final class Choice implements Chooser {
    private final Service.Kind kind;
    private final Optional<Operation> last;
    private @Nullable String key;
    private @Nullable Set<String> chosen;
    private long lastOrdinal = KIND;
    private @Nullable String written;

    Choice(Service.Kind kind, Optional<Operation> last) {
      this.kind = kind;
      this.last = last;
    }

    @Override
    public String key() {
      if (key == null) {
        key = mix.keys().pick(bits(KEY), !kind.readsOnly());
      }
      return key;
    }

    @Override
    public String otherKey() {
      if (chosen == null) {
        chosen = new HashSet<>(Set.of(key()));
      }
      String other = mix.keys().pickOther(chosen, bits(++lastOrdinal)).orElse(key());
      chosen.add(other);
      return other;
    }

    @Override
    public long countUse(String used) {
      return mix.countUse(used);
    }

    @Override
    public Duration work() {
      return mix.work(bits(WORK));
    }

    @Override
    public long number(long most) {
      return 1 + Long.remainderUnsigned(bits(++lastOrdinal), most);
    }

    @Override
    public String unique() {
      written = client.name() + "-" + number;
      return written;
    }

    @Override
    public String lastWritten() {
      return lastWritten.getOrDefault(key(), "none");
    }

    @Override
    public Optional<Operation> last() {
      return last;
    }
  }

  private long bits(long ordinal) {
    return choices.bits(Decision.OPERATION, client.key(), number, ordinal);
  }

  @Override
  public boolean isClosedLoop() {
    return isClosedLoop;
  }
}
