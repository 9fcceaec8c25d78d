package dev.faultline.protocols.leaderless.metrics;

import static dev.faultline.figures.ProblemThresholds.isNotableShare;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.figures.Problem;
import dev.faultline.protocols.leaderless.AuditFact.HintMerged;
import dev.faultline.protocols.leaderless.AuditFact.RequestFailed;
import dev.faultline.protocols.leaderless.DriverError;
import dev.faultline.protocols.leaderless.QuorumDiagnostics;
import dev.faultline.protocols.leaderless.QuorumFact;
import dev.faultline.protocols.leaderless.QuorumFact.ChunkSent;
import dev.faultline.protocols.leaderless.QuorumFact.FailedOver;
import dev.faultline.protocols.leaderless.QuorumFact.FallbackUsed;
import dev.faultline.protocols.leaderless.QuorumFact.HintDiscarded;
import dev.faultline.protocols.leaderless.QuorumFact.HintExpired;
import dev.faultline.protocols.leaderless.QuorumFact.HintStored;
import dev.faultline.protocols.leaderless.QuorumFact.HintWindowExceeded;
import dev.faultline.protocols.leaderless.QuorumFact.ReadReturned;
import dev.faultline.protocols.leaderless.QuorumFact.RowUpdated;
import dev.faultline.protocols.leaderless.QuorumFact.Speculated;
import dev.faultline.protocols.leaderless.QuorumFact.TimedOut;
import dev.faultline.protocols.leaderless.QuorumFact.TombstonePurged;
import dev.faultline.protocols.leaderless.QuorumFact.Unavailable;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.invariants.QuorumInvariantChecker;
import dev.faultline.protocols.leaderless.invariants.QuorumSafetyProperty;
import dev.faultline.protocols.leaderless.invariants.ViolationSink;
import dev.faultline.protocols.leaderless.invariants.ViolationSink.Excuse;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts anomalies, hints and repairs over the whole run, including the recovery phase, in which
 * many show. Requests are counted only between the warm-up and the end of the load.
 */
public final class QuorumStoreMetricCollector implements LostWritesMetricCollector {
  private static final int CHART_POINTS = 500;

  @SuppressWarnings("ImmutableEnumChecker") // a metric is immutable
  private enum Measure {
    LOST_WRITES("lostWrites", "acknowledged writes lost"),
    LOST_UPDATES("lostUpdates", "acknowledged appends lost"),
    LOST_UPDATE_SHARE("lostUpdateShare", "share of appends lost", MetricUnit.SHARE),
    RESURRECTED("resurrectedDeletes", "deletes undone"),
    DIVERGENT("divergentKeys", "divergent keys at the end"),
    MAX_SIBLINGS("maxSiblings", "most versions in one read"),
    SIBLING_READS("siblingReads", "reads with siblings"),
    UNAVAILABLE("unavailableRequests", "unavailable requests"),
    TIMEOUTS("coordinatorTimeouts", "coordinator timeouts"),
    FAILOVERS("clientFailovers", "client failovers"),
    SPECULATIONS("speculativeRetries", "speculative retries"),
    FALLBACKS("fallbackRequests", "requests to fallback servers"),
    HINTS("hintsStored", "hints stored"),
    HINTS_DROPPED("hintsDropped", "hints expired or skipped"),
    HINT_REPAIRS("hintRepairs", "rows repaired by hints"),
    READ_REPAIRS("readRepairs", "rows repaired by reads"),
    ANTI_ENTROPY_REPAIRS("antiEntropyRepairs", "rows repaired by anti-entropy"),
    REPAIR_BYTES("repairBytes", "data sent by anti-entropy", MetricUnit.BYTES),
    PURGED("tombstonesPurged", "tombstones purged"),
    BYTES_MOVED("bytesMoved", "bytes moved", MetricUnit.BYTES),
    MOVE_TIME("moveTime", "longest range movement", MetricUnit.NANOSECONDS);

    private final Metric figure;

    Measure(String key, String description) {
      this(key, description, MetricUnit.COUNT);
    }

    Measure(String key, String description, MetricUnit unit) {
      this.figure = new Metric(key, description, unit);
    }

    Metric figure() {
      return figure;
    }
  }

  private final QuorumConfig config;
  private final long warmUpNanos;
  private final long durationNanos;
  private final QuorumInvariantChecker auditor;
  private final RangeMovementDurationTracker movements;
  private final QuorumFailureExplainer failures;
  private final QuorumDifferenceFinder differences;
  private final Map<Measure, Long> amounts = new EnumMap<>(Measure.class);
  private final List<Panel.Point> pendingHints = new ArrayList<>(List.of(new Panel.Point(0, 0)));
  private final NavigableSet<Long> crashes = new TreeSet<>();
  private final List<Long> lossTimes = new ArrayList<>();
  private final Map<Excuse, Long> lossCauses = new EnumMap<>(Excuse.class);
  private long appends;
  private boolean finished;

  public QuorumStoreMetricCollector(QuorumConfig config, long warmUpNanos, long durationNanos) {
    this.config = config;
    this.warmUpNanos = warmUpNanos;
    this.durationNanos = durationNanos;
    this.movements = new RangeMovementDurationTracker(durationNanos);
    this.failures = new QuorumFailureExplainer(config);
    this.differences = new QuorumDifferenceFinder(config, failures);
    this.auditor = new QuorumInvariantChecker(config, new AnomalyCounter());
  }

  private final class AnomalyCounter implements ViolationSink {
    @Override
    public boolean checksSteps() {
      return false;
    }

    @Override
    public void tested(QuorumSafetyProperty property, boolean promised) {
      if (property == QuorumSafetyProperty.NO_LOST_UPDATES) {
        appends++;
      }
    }

    @Override
    public void found(
        QuorumSafetyProperty property,
        Excuse excuse,
        @Nullable Sighting earlier,
        ViolationMessage message) {
      switch (property) {
        case NO_LOST_WRITES -> {
          count(Measure.LOST_WRITES);
          lossCauses.merge(excuse, 1L, Long::sum);
          lossTimes.add(lossTime(Objects.requireNonNull(earlier).time(), excuse));
        }
        case NO_LOST_UPDATES -> count(Measure.LOST_UPDATES);
        case NO_RESURRECTION -> count(Measure.RESURRECTED);
        case REPLICAS_CONVERGE -> count(Measure.DIVERGENT);
        default -> {}
      }
    }
  }

  @Override
  public List<Metric> metrics() {
    return Stream.of(Measure.values()).map(Measure::figure).toList();
  }

  @Override
  public Metric lostWrites() {
    return Measure.LOST_WRITES.figure();
  }

  @Override
  public Optional<List<Long>> lossTimes() {
    finish();
    return Optional.of(List.copyOf(lossTimes));
  }

  /**
   * A write with a stale timestamp or no copy is lost at once; others need a crash or a lost hint.
   */
  private long lossTime(long acknowledged, Excuse excuse) {
    Long crash = crashes.ceiling(acknowledged);
    return crash == null || excuse == Excuse.TIMESTAMPS || excuse == Excuse.NO_COPY
        ? acknowledged
        : crash;
  }

  private void finish() {
    if (!finished) {
      finished = true;
      auditor.finish();
    }
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof HintMerged) {
      int hintsBefore = auditor.pendingHints();
      auditor.on(new Sighting(fact, node, time, 0));
      differences.onHint(auditor.pendingHints() == hintsBefore);
    } else {
      auditor.on(new Sighting(fact, node, time, 0));
    }
    if (fact instanceof Crashed) {
      crashes.add(time);
    }
    if (time < durationNanos) {
      failures.on(fact, node);
      differences.on(fact, node, time);
    }
    sampleHints(time);
    movements.on(fact, node, time);
    boolean isMeasured = time >= warmUpNanos && time <= durationNanos;
    if (fact instanceof QuorumFact event) {
      countBackgroundWork(event);
      if (isMeasured) {
        countRequest(event);
      }
    } else if (fact instanceof RequestFailed(DriverError error)
        && error == DriverError.UNAVAILABLE
        && isMeasured) {
      count(Measure.UNAVAILABLE);
    }
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    if (!succeeded) {
      failures.onFailure();
    }
  }

  private void countRequest(QuorumFact fact) {
    switch (fact) {
      case ReadReturned read -> {
        amounts.merge(Measure.MAX_SIBLINGS, (long) read.siblings().size(), Math::max);
        if (read.siblings().size() > 1) {
          count(Measure.SIBLING_READS);
        }
      }
      // The Java driver tries a second coordinator, so its own count is used.
      case Unavailable refused when !failures.usesJavaDriver() -> count(Measure.UNAVAILABLE);
      case TimedOut timedOut -> count(Measure.TIMEOUTS);
      case FailedOver failover -> count(Measure.FAILOVERS);
      case Speculated speculated -> count(Measure.SPECULATIONS);
      case FallbackUsed fallback -> count(Measure.FALLBACKS);
      default -> {}
    }
  }

  private void countBackgroundWork(QuorumFact fact) {
    switch (fact) {
      case RowUpdated row when row.source() == RowOrigin.HINT -> count(Measure.HINT_REPAIRS);
      case RowUpdated row when row.source() == RowOrigin.READ_REPAIR -> count(Measure.READ_REPAIRS);
      case RowUpdated row when row.source() == RowOrigin.ANTI_ENTROPY ->
          count(Measure.ANTI_ENTROPY_REPAIRS);
      case HintStored stored -> count(Measure.HINTS);
      case HintExpired expired -> count(Measure.HINTS_DROPPED);
      case HintDiscarded discarded -> count(Measure.HINTS_DROPPED);
      case HintWindowExceeded skipped -> count(Measure.HINTS_DROPPED);
      case TombstonePurged purged -> count(Measure.PURGED);
      case ChunkSent chunk when chunk.source() != RowOrigin.HINT ->
          amounts.merge(
              chunk.source() == RowOrigin.ANTI_ENTROPY ? Measure.REPAIR_BYTES : Measure.BYTES_MOVED,
              chunk.bytes(),
              Long::sum);
      default -> {}
    }
  }

  /** Keeps the last value of each short interval. */
  private void sampleHints(long time) {
    Panel.Point last = pendingHints.getLast();
    if (auditor.pendingHints() != (int) last.y()) {
      long interval = Math.max(1, durationNanos / CHART_POINTS);
      if (pendingHints.size() > 1 && (long) last.x() / interval == time / interval) {
        pendingHints.removeLast();
      }
      pendingHints.add(new Panel.Point((double) time, auditor.pendingHints()));
    }
  }

  private void count(Measure measure) {
    amounts.merge(measure, 1L, Long::sum);
  }

  private double amount(Measure measure) {
    return amounts.getOrDefault(measure, 0L).doubleValue();
  }

  @Override
  public Measurements measure(long end) {
    finish();
    List<Panel> panels =
        pendingHints.size() == 1
            ? List.of()
            : List.of(
                new Panel.TimeSeries(
                    "Undelivered hints",
                    MetricUnit.COUNT,
                    List.of(new Panel.Line("all servers", List.copyOf(pendingHints)))));
    return new Measurements(
            Stream.of(Measure.values()).map(measure -> value(measure, end)).toList(), panels)
        .withDiagnostics(diagnostics())
        .withInapplicable(
            Stream.of(Measure.values())
                .filter(measure -> !applies(measure))
                .map(Measure::figure)
                .toList())
        .withProblems(problems());
  }

  private List<Problem> problems() {
    return Stream.of(
            problemIfAny(Measure.LOST_WRITES, "acknowledged write", "lost"),
            problemIfAny(Measure.LOST_UPDATES, "acknowledged append", "lost")
                .map(problem ->
                    problem.withEquivalentChecks(Measure.LOST_UPDATE_SHARE.figure().checkName())),
            problemIfAny(Measure.RESURRECTED, "delete", "undone"))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Problem> problemIfAny(Measure measure, String noun, String fate) {
    return measure.figure().problemIfAny(amounts.getOrDefault(measure, 0L), noun, fate);
  }

  private List<Diagnostic> diagnostics() {
    List<Diagnostic> found = new ArrayList<>(failures.diagnose());
    found.addAll(differences.diagnose());
    movements.diagnose(config.isDynamo()).ifPresent(found::add);
    long lost = amounts.getOrDefault(Measure.LOST_WRITES, 0L);
    long overwritten = lossCauses.getOrDefault(Excuse.TIMESTAMPS, 0L);
    long unsynced = lossCauses.getOrDefault(Excuse.UNSYNCED, 0L);
    // An append that is a lost write is also a lost update.
    long updates = Math.max(0, amounts.getOrDefault(Measure.LOST_UPDATES, 0L) - lost);
    if (!config.usesVectorClocks() && isNotableShare(overwritten + updates, lost + updates)) {
      found.add(
          QuorumDiagnostics.LOST_WRITES
              .of(
                  "the highest timestamp wins, so clock skew loses writes, and concurrent appends lose updates")
              .withSubject("timestamps"));
    }
    if (isNotableShare(unsynced, lost)) {
      found.add(
          QuorumDiagnostics.LOST_WRITES
              .of(
                  "a crash loses a replica's writes of up to "
                      + Durations.format(config.server().commitLogSyncPeriod())
                      + ", even acknowledged ones")
              .withSubject("commitlog_sync")
              .withRemedy("commitlog_sync: batch keeps them"));
    }
    if (isNotableShare(lossCauses.getOrDefault(Excuse.DEAD_REPLICA, 0L), lost)) {
      found.add(
          QuorumDiagnostics.LOST_WRITES
              .of(
                  config.replicas() == 1
                      ? "a dead server's ranges had no other replica, so their rows are lost"
                      : "a dead server's ranges were copied from one surviving replica, which had missed writes")
              .withSubject("dead server"));
    }
    if (amounts.containsKey(Measure.RESURRECTED) && amounts.containsKey(Measure.PURGED)) {
      found.add(
          QuorumDiagnostics.EARLY_PURGE.of(
              "tombstones are purged right after gc_grace_seconds; Cassandra waits for a compaction, so fewer deletes may be undone"));
    }
    return found;
  }

  /** Returns whether the run used the feature that a figure is about. */
  private boolean applies(Measure measure) {
    return switch (measure) {
      case LOST_WRITES, DIVERGENT, UNAVAILABLE, TIMEOUTS -> true;
      case LOST_UPDATES, LOST_UPDATE_SHARE -> appends > 0;
      case MAX_SIBLINGS, SIBLING_READS -> config.usesVectorClocks();
      case FALLBACKS -> config.isSloppy();
      case HINTS -> config.server().hintedHandoffEnabled();
      case HINT_REPAIRS -> amounts.containsKey(Measure.HINTS);
      case READ_REPAIRS ->
          config.isDynamo() ? config.dynamo().asyncReadRepair() : config.hasBlockingReadRepair();
      case ANTI_ENTROPY_REPAIRS, REPAIR_BYTES -> config.repairInterval().isPresent();
      case RESURRECTED -> amounts.containsKey(Measure.PURGED);
      case MOVE_TIME -> movements.hasMoved();
      case BYTES_MOVED -> movements.hasMoved() || amounts.containsKey(measure);
      case FAILOVERS, SPECULATIONS, HINTS_DROPPED, PURGED -> amounts.containsKey(measure);
    };
  }

  private MetricValue value(Measure measure, long end) {
    Metric figure = measure.figure();
    return switch (measure) {
      case LOST_UPDATES, LOST_UPDATE_SHARE ->
          measure == Measure.LOST_UPDATES && appends > 0
              ? figure.exactly(amount(measure))
              : figure.ratio(
                  (long) amount(Measure.LOST_UPDATES), appends, "no append was acknowledged");
      case MOVE_TIME -> movements.longest(figure, end);
      default -> figure.exactly(amount(measure));
    };
  }
}
