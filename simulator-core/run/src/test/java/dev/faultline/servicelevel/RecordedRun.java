package dev.faultline.servicelevel;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricSubject;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.network.Locality;
import dev.faultline.service.KvOperation;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** The operations and faults of a run, written by hand. Its times are milliseconds. */
final class RecordedRun {
  private static final long MILLI = 1_000_000;

  private final long until;
  private final NavigableMap<Long, Fate> load = new TreeMap<>();
  private final List<FaultSpan> faults = new ArrayList<>();
  private long gap;
  private int shards;
  private Optional<Duration> objective = Optional.empty();
  private long warmUp;
  private Optional<StartUp> startUp = Optional.empty();
  private boolean isClosedLoop;
  private boolean measuresOutages = true;
  private boolean hasLossyNetwork;
  private Optional<RecordedRun> baseline = Optional.empty();

  /**
   * What became of an operation.
   *
   * @param queued the part of its latency for which it waited for its client
   * @param client the name of its client and of that client's zone, which begins with its region
   */
  record Fate(
      OperationClass type,
      long latency,
      long queued,
      boolean counted,
      String client,
      boolean reads) {
    Fate afterWaiting(long time) {
      return new Fate(type, latency + time, time, counted, client, reads);
    }

    Fate by(String name) {
      return new Fate(type, latency, queued, counted, name, reads);
    }

    Fate reading() {
      return new Fate(type, latency, queued, counted, client, true);
    }
  }

  record Period(long from, long to) {}

  private RecordedRun(long until) {
    this.until = until;
  }

  static RecordedRun empty(long until) {
    return new RecordedRun(until);
  }

  /** Successes of 5 ms at a constant rate. They are also the default baseline. */
  static RecordedRun steady(long gap, long until) {
    RecordedRun run = new RecordedRun(until).every(gap, 0, until, ok(5));
    run.gap = gap;
    return run;
  }

  static Fate ok(long latency) {
    return fate(OperationClass.SUCCEEDED, latency, true);
  }

  static Fate error(long latency) {
    return fate(OperationClass.FAILED, latency, true);
  }

  static Fate timeout(long latency) {
    return fate(OperationClass.TIMED_OUT, latency, true);
  }

  static Fate unsent(long latency) {
    return fate(OperationClass.NEVER_STARTED, 0, true).afterWaiting(latency);
  }

  /** Lost because it was open at the end. */
  static Fate cutOff(long latency) {
    return fate(OperationClass.OPEN_AT_END, latency, true);
  }

  /** Open at the end, and left out of the figures. */
  static Fate inProgress(long latency) {
    return fate(OperationClass.OPEN_AT_END, latency, false);
  }

  private static Fate fate(OperationClass type, long latency, boolean counted) {
    return new Fate(type, latency, 0, counted, "east-a", false);
  }

  static long ms(long millis) {
    return millis * MILLI;
  }

  static Period period(long from, long to) {
    return new Period(from, to);
  }

  /** Returns a period that was not seen to end. */
  static Period never(long from) {
    return new Period(from, Dip.NO_END / MILLI);
  }

  static List<Period> periods(List<Dip> dips) {
    return dips.stream().map(dip -> new Period(dip.from() / MILLI, dip.to() / MILLI)).toList();
  }

  /** Describes each outage like {@code shard 2: 1000-2005}. */
  static List<String> outages(RecordedRun run) {
    return run.levels().outages().stream()
        .map(it -> it.subject().name() + ": " + it.from() / MILLI + "-" + it.to() / MILLI)
        .toList();
  }

  /** Adds an operation, or replaces the one at that time. */
  RecordedRun at(long time, Fate fate) {
    load.put(time, fate);
    return this;
  }

  RecordedRun every(long step, long from, long to, Fate fate) {
    return every(step, from, to, time -> fate);
  }

  RecordedRun every(long step, long from, long to, LongFunction<Fate> fate) {
    for (long time = from; time < to; time += step) {
      at(time, fate.apply(time));
    }
    return this;
  }

  RecordedRun idle(long from, long to) {
    load.subMap(from, to).clear();
    return this;
  }

  /** The operations of the steady load go to the shards in turn, the first to shard 0. */
  RecordedRun shards(int count) {
    shards = count;
    return this;
  }

  RecordedRun fault(long from, long to) {
    return fault(
        new FaultSpan("f" + faults.size(), FaultKind.CRASH, "", List.of(), ms(from), ms(to), ""));
  }

  RecordedRun fault(FaultSpan fault) {
    faults.add(fault);
    return this;
  }

  RecordedRun objective(long latency) {
    objective = Optional.of(Duration.ofMillis(latency));
    return this;
  }

  RecordedRun warmUp(long length) {
    warmUp = length;
    return this;
  }

  RecordedRun startUp(long length) {
    startUp = Optional.of(new StartUp(ms(length), 0, 0, false, false));
    return this;
  }

  RecordedRun closedLoop() {
    isClosedLoop = true;
    return this;
  }

  RecordedRun withoutOutages() {
    measuresOutages = false;
    return this;
  }

  RecordedRun lossyNetwork() {
    hasLossyNetwork = true;
    return this;
  }

  RecordedRun comparedWith(RecordedRun withoutFaults) {
    baseline = Optional.of(withoutFaults);
    return this;
  }

  OperationTable table() {
    return levels().table();
  }

  List<Period> dips() {
    return periods(levels().dips());
  }

  ServiceLevels levels() {
    return levels(OperationLog.CAPACITY);
  }

  ServiceLevels levels(int capacity) {
    OperationDictionary dictionary =
        new OperationDictionary(
            ServiceRegistry.named("kv").kinds(),
            client -> new Locality(client.name().substring(0, 4), client.name(), ""));
    OperationLog log = new OperationLog(dictionary, capacity);
    load.descendingMap().forEach((time, fate) -> add(log, time, fate));
    ServiceLevelObjective slo =
        new ServiceLevelObjective(Optional.empty(), Optional.empty(), objective);
    return new ServiceLevels(
        log,
        new ServiceLevels.Settings(slo, ms(warmUp), isClosedLoop, measuresOutages, hasLossyNetwork),
        new FaultTimeline(faults, ms(until)),
        Optional.empty(),
        startUp,
        Optional.of(
            () -> baseline.orElseGet(() -> gap == 0 ? empty(until) : steady(gap, until)).levels()));
  }

  private void add(OperationLog log, long time, Fate fate) {
    Outcome<?> outcome =
        switch (fate.type) {
          case SUCCEEDED -> new Outcome.Ok<>("done");
          case FAILED -> new Outcome.Failed<>("down");
          default -> new Outcome.Unknown<>();
        };
    Record request = fate.reads ? new KvOperation.Get("k") : new KvOperation.Put("k", "v");
    Operation operation =
        new Operation(
            (int) time,
            NodeId.of(fate.client),
            0,
            request,
            outcome,
            ms(time),
            ms(time + fate.queued),
            ms(time + fate.latency));
    boolean wasSent = fate.type != OperationClass.NEVER_STARTED;
    OperationLabels labels = new OperationLabels();
    if (shards > 0 && wasSent) {
      labels.subject(MetricSubject.of("shard", Long.toString(time / gap % shards)));
    }
    OptionalLong cutOff =
        fate.type == OperationClass.OPEN_AT_END
            ? OptionalLong.of(ms(fate.latency))
            : OptionalLong.empty();
    log.add(new LedgerEntry(operation, fate.type, fate.counted, cutOff), wasSent, labels);
  }
}
