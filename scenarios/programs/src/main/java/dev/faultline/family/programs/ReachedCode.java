package dev.faultline.family.programs;

import dev.faultline.campaign.run.FactCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.fault.FaultSpan;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Scenario;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CodeProfile.Visit;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the earlier seeds of a campaign have reached. It is immutable.
 *
 * @param sites the call sites, by their description
 * @param laterSites the same, but without the calls during a recovery
 * @param calls the sites other than switch points, with those of the first start
 * @param features the basic blocks, facts and coverage goals, by their ids or names
 */
record ReachedCode(
    int runs,
    SortedMap<String, Site> sites,
    SortedMap<String, Site> laterSites,
    SortedMap<String, Site> calls,
    Map<Object, Hits> features) {
  static final ReachedCode NONE =
      new ReachedCode(0, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), Map.of());

  /** A call within this time after the start of its process counts as recovery. */
  private static final long RECOVERY_NANOS = 300_000_000;

  /** Long enough for a few syncs. */
  private static final long PROCEDURE_NANOS = 100_000_000;

  /** A profile has this many visits of a site once a process has made 64 calls there. */
  private static final int VISITS_IF_FREQUENT = 7;

  /** The number of runs that have reached something, and the last of them. */
  record Hits(int runs, Scenario scenario, Duration time) {

    private Hits mergedWith(Hits later) {
      return new Hits(runs + later.runs, later.scenario, later.time);
    }
  }

  /**
   * A call site at which a fault can begin.
   *
   * @param servers those that have reached it; empty if unknown
   * @param frequency positive if most runs that reached it did so many times on one server
   * @param recovery positive if in most of them mainly servers that had just started reached it
   */
  record Site(
      CallSite call, List<NodeId> servers, int frequency, int recovery, Optional<Hits> hits) {

    /**
     * Returns the site that stands for all calls of a kind, for a seed that has learned nothing.
     */
    static Site any(CallSite.Call call, boolean isFrequent) {
      return new Site(
          new CallSite(call, CallSite.Point.BEFORE, List.of()),
          List.of(),
          vote(isFrequent),
          vote(false),
          Optional.empty());
    }

    boolean isFrequent() {
      return frequency > 0 && !isRecovery();
    }

    boolean isRecovery() {
      return recovery > 0;
    }

    /**
     * Returns whether one run first reached this site just after the other, as if in one procedure.
     */
    boolean follows(Site other) {
      if (hits.isEmpty() || other.hits.isEmpty()) {
        return false;
      }
      long lag = hits.get().time().minus(other.hits.get().time()).toNanos();
      return hits.get().scenario().seed() == other.hits.get().scenario().seed()
          && lag >= 0
          && lag < PROCEDURE_NANOS;
    }

    boolean isSwitchPoint() {
      return call.call() == CallSite.Call.SWITCH_POINT;
    }

    private Site mergedWith(Site later) {
      return new Site(
          call,
          Stream.concat(servers.stream(), later.servers.stream()).distinct().sorted().toList(),
          frequency + later.frequency,
          recovery + later.recovery,
          hits.flatMap(earlier -> later.hits.map(earlier::mergedWith)));
    }
  }

  /**
   * Returns a copy that includes a run.
   *
   * @param from the end of the first start
   */
  ReachedCode after(SeedRun run, Duration from) {
    SortedMap<String, Site> moreSites = new TreeMap<>(sites);
    SortedMap<String, Site> moreLater = new TreeMap<>(laterSites);
    SortedMap<String, Site> moreCalls = new TreeMap<>(calls);
    run.census().code().visits().stream()
        .collect(Collectors.groupingBy(Visit::site, LinkedHashMap::new, Collectors.toList()))
        .forEach((call, visits) -> {
          site(run, visits, from)
              .ifPresent(site -> moreSites.merge(call.describe(), site, Site::mergedWith));
          site(run, visits, Duration.ZERO)
              .filter(site -> !site.isSwitchPoint())
              .ifPresent(site -> moreCalls.merge(call.describe(), site, Site::mergedWith));
          List<Visit> later =
              visits.stream()
                  .filter(
                      visit -> visit.time() >= Incarnation.of(visit, run).start() + RECOVERY_NANOS)
                  .toList();
          site(run, later, from)
              .ifPresent(site -> moreLater.merge(call.describe(), site, Site::mergedWith));
        });
    Map<Object, Hits> moreFeatures = new LinkedHashMap<>(features);
    run.census()
        .code()
        .blocks()
        .forEach((block, time) -> moreFeatures.merge(block, hits(run, time), Hits::mergedWith));
    Stream.concat(
            run.census().facts().keySet().stream(),
            run.census().signs().stream()
                .filter(FactCounts.Sign::happened)
                .map(FactCounts.Sign::name))
        .distinct()
        .forEach(name -> moreFeatures.merge(name, hits(run, 0), Hits::mergedWith));
    return new ReachedCode(runs + 1, moreSites, moreLater, moreCalls, moreFeatures);
  }

  /**
   * Returns all sites. One that every recovery and a rare task share, such as a lock for writing a
   * snapshot, is listed for both, or only faults for the recovery would be aimed at it.
   */
  List<Site> allSites() {
    Stream<Site> shared =
        sites.entrySet().stream()
            .filter(site -> site.getValue().isRecovery())
            .flatMap(site -> Stream.ofNullable(laterSites.get(site.getKey())));
    return Stream.concat(sites.values().stream(), shared).toList();
  }

  /** Returns the calls that a run is likely to make whatever its faults are. */
  List<Site> usualCalls() {
    return calls.values().stream().filter(site -> !isRare(site.hits().orElseThrow())).toList();
  }

  private static Hits hits(SeedRun run, long nanos) {
    return new Hits(1, run.scenario(), Duration.ofNanos(nanos));
  }

  /** Returns what one run shows of a site; empty if only the first start has reached it. */
  private static Optional<Site> site(SeedRun run, List<Visit> visits, Duration from) {
    // The visits of a process double their distances, so only the last says that it went on.
    Map<Incarnation, List<Visit>> byIncarnation =
        visits.stream().collect(Collectors.groupingBy(visit -> Incarnation.of(visit, run)));
    boolean isFrequent =
        byIncarnation.values().stream().anyMatch(own -> own.size() >= VISITS_IF_FREQUENT);
    long inRecovery =
        byIncarnation.entrySet().stream()
            .filter(own -> own.getValue().getLast().time() < own.getKey().start() + RECOVERY_NANOS)
            .count();
    return visits.stream()
        .filter(visit -> isFrequent || visit.time() >= from.toNanos())
        .findFirst()
        .map(first ->
            new Site(
                first.site(),
                visits.stream().map(Visit::node).distinct().sorted().toList(),
                vote(isFrequent),
                vote(4 * inRecovery >= 3L * byIncarnation.size()),
                Optional.of(hits(run, first.time()))));
  }

  private static int vote(boolean isFor) {
    return isFor ? 1 : -1;
  }

  /** A server from the end of one fault that took it down to the next. */
  private record Incarnation(NodeId server, long start) {

    static Incarnation of(Visit visit, SeedRun run) {
      return new Incarnation(
          visit.node(),
          run.result().faults().stream()
              .filter(fault -> fault.takesNodesDown() && fault.nodes().contains(visit.node()))
              .mapToLong(FaultSpan::to)
              .filter(end -> end <= visit.time())
              .max()
              .orElse(0));
    }
  }

  /**
   * Returns whether most runs do not get there, so that it needs faults like those of its last hit.
   */
  boolean isRare(Hits hits) {
    return 2 * hits.runs() <= runs;
  }

  /**
   * Returns rare sites for one seed. Switch points are far more numerous than calls, and sites that
   * many runs reach get faults anyway, so neither may crowd out the others.
   */
  List<Site> rareSites(SeededRandom random) {
    boolean wantsSwitchPoints = random.at("switchPoints").chance(0.35);
    int mostRuns = random.at("rarest").chance(0.6) ? Math.max(1, runs / 8) : runs;
    List<Site> rare =
        allSites().stream().filter(site -> site.hits().filter(this::isRare).isPresent()).toList();
    List<Site> ofKind = preferring(rare, site -> site.isSwitchPoint() == wantsSwitchPoints);
    return preferring(ofKind, site -> site.hits().orElseThrow().runs() <= mostRuns);
  }

  private static List<Site> preferring(List<Site> sites, Predicate<Site> isPreferred) {
    List<Site> preferred = sites.stream().filter(isPreferred).toList();
    return preferred.isEmpty() ? sites : preferred;
  }

  /** Picks a moment at which a run reached rare code, and prefers the rarest. */
  Optional<Hits> rareFeature(SeededRandom random) {
    // The blocks of one branch begin together, and count once.
    SortedMap<Hits, Integer> moments =
        new TreeMap<>(
            Comparator.comparingLong((Hits hits) -> hits.scenario().seed())
                .thenComparingLong(hits -> hits.time().toMillis() / 100));
    features.values().stream()
        .filter(this::isRare)
        .forEach(hits -> moments.merge(hits, hits.runs(), Math::min));
    List<Map.Entry<Hits, Integer>> all = new ArrayList<>(moments.entrySet());
    double left = random.uniform() * all.stream().mapToDouble(each -> 1.0 / each.getValue()).sum();
    for (Map.Entry<Hits, Integer> each : all) {
      left -= 1.0 / each.getValue();
      if (left < 0) {
        return Optional.of(each.getKey());
      }
    }
    return Optional.empty();
  }
}
