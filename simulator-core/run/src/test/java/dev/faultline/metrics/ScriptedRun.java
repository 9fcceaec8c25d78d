package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.serving;
import static dev.faultline.metrics.Histories.millis;

import dev.faultline.check.Ending;
import dev.faultline.check.LostWrites;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricCollectorGroup;
import dev.faultline.fixtures.Faults;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.LedgerContext;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationSummary;
import dev.faultline.history.Outcome;
import dev.faultline.history.RunMeasurements;
import dev.faultline.history.TypeCounts;
import dev.faultline.metrics.Behaviour.Answers;
import dev.faultline.metrics.Behaviour.Discarded;
import dev.faultline.metrics.Behaviour.Reports;
import dev.faultline.network.Locality;
import dev.faultline.service.CustomOperation;
import dev.faultline.servicelevel.OperationDictionary;
import dev.faultline.servicelevel.Reruns;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.work.Period;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Builds the ending of a run, and its reruns, without simulating them. Each fault brings its own
 * {@link Behaviour}, which overrides that of earlier ones, so a test knows what each has caused.
 *
 * <p>By default a run lasts ten seconds without a recovery phase, and every 10 ms an operation is
 * scheduled that succeeds after 2 ms. Times are milliseconds.
 */
final class ScriptedRun {
  static final long END = 10_000;

  private record Fault(FaultSpan span, List<Behaviour> effects) {}

  private final List<Behaviour> background = new ArrayList<>(List.of(serving(0, Long.MAX_VALUE)));
  private final List<Fault> faults = new ArrayList<>();
  private final List<MetricCollector> collectors = new ArrayList<>();
  private long duration = END;
  private long stop = Long.MAX_VALUE;
  private long recovery;
  private long warmUp;
  private long gap = 10;
  private LongPredicate isPaused = time -> false;
  private int closedLoops;
  private List<String> kinds = List.of("get");
  private List<String> regions = List.of("home");
  private ServiceLevelObjective slo = ServiceLevelObjective.DEFAULT;
  private boolean measuresOutages = true;
  private long unsettledWrites;
  private int writeReruns;
  private TypeCounts typeCounts = TypeCounts.NONE;

  static ScriptedRun run(Behaviour... withoutFaults) {
    ScriptedRun run = new ScriptedRun();
    run.background.addAll(List.of(withoutFaults));
    return run;
  }

  static FaultSpan span(String id, String kind, long from, long to, String... nodes) {
    return new FaultSpan(
        id,
        FaultKind.valueOf(kind.toUpperCase(Locale.ROOT)),
        kind,
        Faults.ids(nodes),
        millis(from),
        millis(to),
        "");
  }

  ScriptedRun crash(long from, long to, Behaviour... effects) {
    return fault("crash", from, to, effects);
  }

  /** Adds a fault on {@code n1}, which repeats no other. */
  ScriptedRun fault(String kind, long from, long to, Behaviour... effects) {
    return fault(span("f" + faults.size(), kind, from, to, "n1"), effects);
  }

  ScriptedRun fault(FaultSpan span, Behaviour... effects) {
    faults.add(new Fault(span, List.of(effects)));
    return this;
  }

  ScriptedRun lasting(long time) {
    duration = time;
    return this;
  }

  ScriptedRun counting(TypeCounts counts) {
    typeCounts = counts;
    return this;
  }

  ScriptedRun stoppedAt(long time) {
    stop = time;
    return this;
  }

  ScriptedRun withRecovery() {
    recovery = END;
    return this;
  }

  ScriptedRun warmUp(long time) {
    warmUp = time;
    return this;
  }

  ScriptedRun arrivalsEvery(long time) {
    gap = time;
    return this;
  }

  ScriptedRun withoutLoad(long from, long to) {
    isPaused = isPaused.or(time -> from <= time && time < to);
    return this;
  }

  /** Each client sends an operation when its previous one has ended. */
  ScriptedRun closedLoop(int clients) {
    closedLoops = clients;
    return this;
  }

  /** The operations take turns. */
  ScriptedRun kinds(String... names) {
    kinds = List.of(names);
    return this;
  }

  /** The operations take turns. */
  ScriptedRun regions(String... names) {
    regions = List.of(names);
    return this;
  }

  ScriptedRun sloLatency(long latency) {
    slo =
        new ServiceLevelObjective(
            slo.availability(), slo.window(), Optional.of(Duration.ofMillis(latency)));
    return this;
  }

  ScriptedRun sloAvailability(String share, Duration window) {
    slo =
        new ServiceLevelObjective(
            Optional.of(Share.parse(share)), Optional.of(window), slo.latency());
    return this;
  }

  /** Like the service {@code jobs}, it has no outages and no times to recover. */
  ScriptedRun withLongOperations() {
    measuresOutages = false;
    return this;
  }

  ScriptedRun unsettledWrites(long count) {
    unsettledWrites = count;
    return this;
  }

  /** Adds a collector of the system's own. */
  ScriptedRun measuring(Measurements measurements) {
    collectors.add(new Given(measurements));
    return this;
  }

  /** Returns how often the run was repeated to count its lost writes. */
  int writeReruns() {
    return writeReruns;
  }

  List<FaultImpact> impacts() {
    return FaultImpact.of(ending());
  }

  FaultImpact impact() {
    return impacts().getFirst();
  }

  Ending ending() {
    List<LedgerEntry> entries = entries(faults);
    SortedMap<Long, LedgerEntry> byId = new TreeMap<>();
    entries.forEach(entry -> byId.put(entry.operation().id(), entry));
    List<MetricCollector> all = new ArrayList<>(List.of(symptoms(faults)));
    all.addAll(collectors);
    LazyMeasurements figures = new MetricCollectorGroup(all).measure(millis(end()));
    LedgerContext ledger =
        new LedgerContext(
            byId, Optional.of(totals(faults, entries)), closedLoops, Optional.empty());
    RunMeasurements readings =
        new RunMeasurements(
            period(),
            Optional.empty(),
            List.of(),
            List.of(),
            true,
            figures.details(FaultObservations.class).orElseThrow(),
            new TreeMap<>(),
            false,
            ledger,
            false,
            typeCounts,
            Optional.of(figures));
    List<Operation> history = entries.stream().map(LedgerEntry::operation).toList();
    return new Ending(
        history,
        millis(Math.min(stop, duration)),
        millis(end()),
        0,
        0,
        List.of(),
        readings,
        spans(faults));
  }

  private long end() {
    return Math.min(stop, duration + recovery);
  }

  private Period period() {
    return new Period(millis(warmUp), millis(duration), millis(100));
  }

  private static List<FaultSpan> spans(List<Fault> injected) {
    return injected.stream().map(Fault::span).toList();
  }

  private <T> List<T> behaviour(Class<T> type, List<Fault> injected) {
    return Stream.concat(
            background.stream(), injected.stream().flatMap(fault -> fault.effects().stream()))
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private List<LedgerEntry> entries(List<Fault> injected) {
    List<Answers> newestFirst = behaviour(Answers.class, injected).reversed();
    List<NodeId> clients = regions.stream().map(NodeId::of).toList();
    List<CustomOperation> requests =
        kinds.stream().map(kind -> new CustomOperation(kind, "", "", 0)).toList();
    List<LedgerEntry> entries = new ArrayList<>();
    for (long time = 0; time < Math.min(stop, duration); ) {
      Answers answer = answerAt(time, newestFirst);
      long takes = answer.takes().applyAsLong(time);
      boolean isCutOff = time + takes > end();
      for (int i = 0; i < Math.max(1, closedLoops) && !isPaused.test(time); i++) {
        int id = entries.size();
        Operation operation =
            new Operation(
                id,
                clients.get(id % clients.size()),
                id,
                requests.get(id % requests.size()),
                isCutOff ? new Outcome.Unknown<>() : answer.outcome(),
                millis(time),
                millis(time),
                millis(Math.min(end(), time + takes)),
                isCutOff ? Optional.empty() : answer.unsent());
        entries.add(
            isCutOff
                ? new LedgerEntry(
                    operation,
                    OperationClass.OPEN_AT_END,
                    true,
                    OptionalLong.of(millis(end() - time)))
                : ended(operation, answer.type()));
      }
      time += closedLoops > 0 ? takes : gap;
    }
    return entries;
  }

  private static Answers answerAt(long time, List<Answers> newestFirst) {
    int index = 0;
    while (!newestFirst.get(index).when().test(time)) {
      index++;
    }
    return newestFirst.get(index);
  }

  /** An operation that was sent and got no answer is lost, even if its client died. */
  private static LedgerEntry ended(Operation operation, OperationClass type) {
    return operation.outcome() instanceof Outcome.Unknown<?>
        ? new LedgerEntry(operation, type, true, OptionalLong.empty())
        : LedgerEntry.of(operation, type);
  }

  private OperationSummary.Breakdown totals(List<Fault> injected, List<LedgerEntry> entries) {
    OperationStatsAccumulator totals =
        new OperationStatsAccumulator(
            period(),
            new ServiceLevels.Settings(
                slo, millis(warmUp), closedLoops > 0, measuresOutages, false),
            new OperationDictionary(List.of(), client -> new Locality(client.name(), "", "")));
    totals.use(new ScriptedReruns());
    entries.stream()
        .sorted(Comparator.comparingLong(entry -> entry.operation().completed()))
        .forEach(totals::add);
    return totals.breakdown(millis(end()), spans(injected), List.of());
  }

  private SymptomCollector symptoms(List<Fault> injected) {
    FaultTimes times = new FaultTimes();
    for (FaultSpan fault : spans(injected)) {
      times.began(fault.from());
      times.ended(fault.to());
    }
    SymptomCollector collector =
        new SymptomCollector(
            period(), true, true, Optional.of(new DiscardedWrites(unsettledWrites)), times);
    behaviour(Reports.class, injected).stream()
        .sorted(Comparator.comparingLong(Reports::time))
        .forEach(each ->
            each.facts().forEach(fact -> collector.on(fact, each.node(), millis(each.time()))));
    return collector;
  }

  private final class ScriptedReruns implements Reruns {
    @Override
    public ServiceLevels withoutFaults() {
      return rerun(List.of());
    }

    @Override
    public Optional<ServiceLevels> withFaultsBefore(FaultSpan fault, ServiceLevels baseline) {
      return Optional.of(rerun(before(fault)));
    }

    @Override
    public OptionalLong writesLostWithFaultsBefore(FaultSpan fault) {
      writeReruns++;
      return OptionalLong.of(
          behaviour(Reports.class, before(fault)).stream()
              .flatMap(each -> each.facts().stream())
              .mapToLong(fact -> fact instanceof Discarded(long writes) ? writes : 0)
              .sum());
    }

    private List<Fault> before(FaultSpan omitted) {
      return faults.subList(0, spans(faults).indexOf(omitted));
    }

    private ServiceLevels rerun(List<Fault> injected) {
      ServiceLevels levels =
          OperationStatsAccumulator.serviceLevels(totals(injected, entries(injected)));
      SymptomCollector symptoms = symptoms(injected);
      symptoms.executedTwice().ifPresent(levels::useDuplicates);
      symptoms.suspicions().ifPresent(levels::useSuspicions);
      return levels;
    }
  }

  record DiscardedWrites(long unsettled) implements LostWrites {
    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Discarded.class);
    }

    @Override
    public long on(Fact fact, NodeId node) {
      return ((Discarded) fact).writes();
    }
  }

  private record Given(Measurements measurements) implements MetricCollector {
    @Override
    public List<Metric> metrics() {
      return List.of();
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {}

    @Override
    public Measurements measure(long end) {
      return measurements;
    }
  }
}
