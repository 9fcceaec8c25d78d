package dev.faultline.protocols.balancer.system;

import dev.faultline.fault.Effect;
import dev.faultline.network.Locality;
import dev.faultline.network.Placement;
import dev.faultline.network.RoundTrips;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.health.CheckSettings;
import dev.faultline.protocols.balancer.health.HealthSettings;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.LossRetransmission;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds settings that do not fit the scenario: probes that time out or miss errors, retries that
 * never happen, useless hedges, and clients that are too skewed for zone-aware routing.
 */
record BalancerConfigWarnings(Route route, RunSettings run) {
  private static final String PROBE_TIMEOUT = "health.check.timeout";

  /** A zone may have this multiple of an even share of clients: 7 of 20 with three zones. */
  private static final double TOLERATED_SKEW = 1.1;

  List<ConfigProblem> all() {
    CallSettings balancers = route.config().balancerCalls();
    return Stream.of(
            route
                .health()
                .check()
                .map(CheckSettings::effectiveTimeout)
                .flatMap(this::checkProbeTimeout),

            // A balancer with an attempt timeout responds early enough for its client to retry.
            checkRetries("clients", route.config().clientCalls())
                .filter(any -> balancers.attemptTimeout().isEmpty()),
            checkRetries("balancers", balancers),
            checkConnectTimeout("clients", route.config().clientCalls()),
            checkConnectTimeout("balancers", balancers),
            checkHedging("clients", route.config().clientCalls()),
            checkHedging("balancers", balancers),
            checkEmptyHealth(),
            checkUndetectedErrors(),
            checkZones())
        .flatMap(Optional::stream)
        .toList();
  }

  /** Warns of unevenly spread clients, since each assumes that all zones have equally many. */
  private Optional<ConfigProblem> checkZones() {
    Route first = route.ofClients();
    if (!first.routing().zoneAware() || first.hosts().size() < first.routing().zoneMinHosts()) {
      return Optional.empty();
    }
    Placement placement = run.placement();
    // With nearestRegion, each region divides its requests by itself.
    SortedMap<String, SortedMap<String, Integer>> regions = new TreeMap<>();
    for (NodeId host : first.hosts()) {
      Locality place = placement.locality(host);
      String region = first.routing().nearestRegion() ? place.region() : "";
      regions.computeIfAbsent(region, any -> new TreeMap<>()).put(place.zone(), 0);
    }
    for (NodeId client : run.clients()) {
      String zone = placement.locality(client).zone();
      regions.values().forEach(zones -> zones.computeIfPresent(zone, (any, count) -> count + 1));
    }
    return regions.values().stream().flatMap(zones -> checkSkew(zones).stream()).findFirst();
  }

  private static Optional<ConfigProblem> checkSkew(SortedMap<String, Integer> clientsByZone) {
    int all = clientsByZone.values().stream().mapToInt(count -> count).sum();
    return clientsByZone.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .filter(most -> most.getValue() > TOLERATED_SKEW * all / clientsByZone.size())
        .map(most ->
            warning(
                "routing.zoneAware",
                "assumes that clients are spread evenly over "
                    + clientsByZone.size()
                    + " zones, but "
                    + (most.getKey().isEmpty() ? "the nodes without a zone" : most.getKey())
                    + " has "
                    + most.getValue()
                    + " of "
                    + all
                    + ", so its servers get more than their share; spread the clients evenly, or turn it off"));
  }

  private Optional<ConfigProblem> checkProbeTimeout(Duration timeout) {
    List<NodeId> balancers = route.balancers();
    List<NodeId> probing = balancers.isEmpty() ? run.clients() : balancers;
    if (probing.isEmpty()) {
      return Optional.empty();
    }
    RoundTrips network = new RoundTrips(run.network(), run.placement());
    Duration shortest = network.atBest().until(1, probing, route.hosts()).getFirst();
    if (timeout.compareTo(shortest) <= 0) {
      return Optional.of(
          probeTimeoutError(
              Durations.format(timeout)
                  + " would eject every server; expected more than the shortest round trip, "
                  + Durations.format(shortest)));
    }
    return checkFarthest(
            "servers", network.until(route.hosts().size(), probing, route.hosts()), timeout)
        .or(() ->
            balancers.size() > 1
                ? checkFarthest(
                    "balancers", network.until(balancers.size(), run.clients(), balancers), timeout)
                : Optional.empty());
  }

  private static Optional<ConfigProblem> checkFarthest(
      String hosts, List<Duration> roundTrips, Duration timeout) {
    return roundTrips.stream()
        .max(Duration::compareTo)
        .filter(longest -> timeout.compareTo(longest) <= 0)
        .map(longest ->
            warning(
                PROBE_TIMEOUT,
                "after "
                    + Durations.format(timeout)
                    + " the farthest "
                    + hosts
                    + " are marked unhealthy, since a round trip to them takes "
                    + Durations.format(longest)));
  }

  private Optional<ConfigProblem> checkRetries(String callers, CallSettings calls) {
    return calls
        .retries()
        .filter(policy -> policy.attempts() > 1 && policy.retries(Status.TIMED_OUT))
        .filter(any -> calls.attemptTimeout().isEmpty() && mayGoUnanswered())
        .map(any ->
            warning(
                callers + ".retries",
                "an attempt that gets no answer waits until the request's deadline, and is never retried; set "
                    + callers
                    + ".attemptTimeout"));
  }

  private Optional<ConfigProblem> checkConnectTimeout(String callers, CallSettings calls) {
    return run.workload()
        .map(load -> load.timeout())
        .filter(deadline ->
            calls.connectTimeout().filter(it -> it.compareTo(deadline) >= 0).isPresent())
        .map(deadline ->
            warning(
                callers + ".connectTimeout",
                "an attempt that cannot connect waits until the request's deadline of "
                    + Durations.format(deadline)
                    + ", and is never retried; set a shorter time"));
  }

  /** Warns if only {@code work} varies: it is the same in each attempt, so hedging cannot help. */
  private Optional<ConfigProblem> checkHedging(String callers, CallSettings calls) {
    BalancerConfig config = route.config();
    boolean requestsDiffer =
        !run.replayed()
            && run.operations().isEmpty()
            && run.workload()
                .filter(load -> load.work().map(BalancerConfigWarnings::varies).orElse(true))
                .isPresent();
    boolean attemptsDiffer =
        config.attemptWork().filter(BalancerConfigWarnings::varies).isPresent()
            || route.hosts().stream()
                    .map(server -> config.speeds().getOrDefault(server, 1.0))
                    .distinct()
                    .count()
                > 1
            || !config.errors().isEmpty()
            || !PlannedFaults.of(run).isEmpty()
            || !run.network().link().loss().isNone();
    return calls
        .hedging()
        .filter(hedging -> hedging.attempts() > 1 && requestsDiffer && !attemptsDiffer)
        .map(any ->
            warning(
                callers + ".hedging",
                "cannot reduce tail latency, because workload.work is sampled once for all attempts of a request; put the part that varies between attempts into attemptWork"));
  }

  private static boolean varies(Distribution work) {
    return work.sample(0) != work.sample(-1);
  }

  /** Warns that an empty {@code health} section enables nothing, unlike other empty sections. */
  private Optional<ConfigProblem> checkEmptyHealth() {
    return route
        .config()
        .health()
        .filter(HealthSettings.DEFAULT::equals)
        .map(any ->
            warning("health", "has no effect without 'check', 'outliers' or 'passive' in it"));
  }

  private Optional<ConfigProblem> checkUndetectedErrors() {
    BalancerConfig config = route.config();
    HealthSettings health = route.health();
    if (health.check().isEmpty() || health.outliers().isPresent() || health.passive().isPresent()) {
      return Optional.empty();
    }
    return route.hosts().stream()
        .filter(server -> Share.ALL.equals(config.errors().get(server)))
        .filter(server -> !config.probeErrors().containsKey(server))
        .findFirst()
        .map(server ->
            warning(
                "health.check",
                server
                    + " fails every request but passes its probes, since 'errors' applies to requests only; set probeErrors: { "
                    + server
                    + ": 100% }, or use health.outliers"));
  }

  private boolean mayGoUnanswered() {
    return (!run.network().link().loss().isNone() && !LossRetransmission.occursIn(run))
        || PlannedFaults.of(run)
            .effects()
            .anyMatch(effect ->
                effect instanceof Effect.Crash
                    || effect instanceof Effect.Pause
                    || effect instanceof Effect.Partition);
  }

  private static ConfigProblem probeTimeoutError(String message) {
    return new ConfigProblem(PROBE_TIMEOUT, message, /* refused= */ true);
  }

  private static ConfigProblem warning(String setting, String message) {
    return new ConfigProblem(setting, message, /* refused= */ false);
  }
}
