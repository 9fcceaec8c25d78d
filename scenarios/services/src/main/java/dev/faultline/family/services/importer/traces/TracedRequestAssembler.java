package dev.faultline.family.services.importer.traces;

import dev.faultline.callgraph.CallGraph;
import dev.faultline.family.services.importer.traces.RecordedSpan.Kind;
import dev.faultline.family.services.importer.traces.TracedRequest.Address;
import dev.faultline.family.services.importer.traces.TracedRequest.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns spans into requests: internal spans fold into the request in which they were recorded. */
final class TracedRequestAssembler {
  /** A span that its deadline cut off must outlast the timeout in the scenario too. */
  private static final double OVERRUN = 1.1;

  private final TraceImportWarnings warnings;
  private final SpanForest forest;
  private final Set<String> recordedServices = new HashSet<>();
  private final EndpointNameAllocator names;

  /** The mean duration of the successful spans of each {@link #target}; never iterated. */
  private final Map<List<String>, Double> usualNanos;

  private final List<TracedRequest> all = new ArrayList<>();
  private final List<Arrival> arrivals = new ArrayList<>();
  private final List<Long> roundTrips = new ArrayList<>();

  /**
   * A request that entered the system.
   *
   * @param weight the number of requests for which sampling kept this one
   */
  record Arrival(Attempt call, double weight) {}

  TracedRequestAssembler(List<RecordedSpan> spans, TraceImportWarnings warnings) {
    this.warnings = warnings;
    this.forest = new SpanForest(spans, warnings);
    this.names = new EndpointNameAllocator(warnings);
    spans.forEach(span -> recordedServices.add(span.service()));
    this.usualNanos =
        spans.stream()
            .filter(span -> !span.failed())
            .collect(
                Collectors.groupingBy(
                    TracedRequestAssembler::target, Collectors.averagingLong(RecordedSpan::nanos)));
    List<RecordedSpan> roots = forest.roots();
    List<List<Attempt>> entries = roots.stream().map(this::enter).toList();
    RetryDetector retries = new RetryDetector(entries);
    for (int index = 0; index < roots.size(); index++) {
      RecordedSpan root = roots.get(index);
      for (Attempt call : retries.calls(entries.get(index))) {
        arrivals.add(new Arrival(call, root.weight()));
        if (call.timedOut()) {
          warnings.add(
              root.place(),
              "a request timed out at the ingress; set workload.timeout to reproduce that");
        }
      }
    }
    retries.doubts("the ingress").forEach(doubt -> warnings.add(roots.getFirst().place(), doubt));
  }

  /** Identifies what a span is a request to; client spans to different peers often share a name. */
  private static List<String> target(RecordedSpan span) {
    return List.of(
        span.service(),
        SpanNameResolver.operation(span),
        span.kind() == Kind.CLIENT ? SpanNameResolver.peer(span).orElse("") : "");
  }

  List<TracedRequest> all() {
    return all;
  }

  List<Arrival> arrivals() {
    return arrivals;
  }

  Optional<Duration> roundTrip() {
    return roundTrips.stream()
        .sorted()
        .skip(roundTrips.size() / 2)
        .findFirst()
        .map(Duration::ofNanos);
  }

  /** A proxy or a load generator at the root is no service: the requests enter where it calls. */
  private List<Attempt> enter(RecordedSpan root) {
    List<Attempt> attempts = new ArrayList<>();
    if (root.isHealthCheck()) {
      warnings.add(root.place(), "a health check is left out");
    } else if (root.kind() == Kind.CLIENT) {
      warnings.add(
          root.place(),
          "a trace starts with a client span, so its call counts as a request to the ingress");
      collect(root, attempts);
    } else if (root.service().equals(CallGraph.INGRESS)) {
      attempts.addAll(attempts(root));
    } else {
      attempts.add(attempt(root, root));
    }
    return attempts;
  }

  /** Records the request of a span, and returns it as its caller saw it in {@code timed}. */
  private Attempt attempt(RecordedSpan span, RecordedSpan timed) {
    Address address = names.address(span.service(), SpanNameResolver.operation(span), span.place());
    return attempt(address, span, timed, attempts(span));
  }

  private Attempt attempt(
      Address address, RecordedSpan span, RecordedSpan timed, List<Attempt> attempts) {
    boolean failed = span.failed() || timed.failed();
    // A callee that fails sooner than usual, or after a call of its own, only passes the status on.
    boolean isCutOff =
        timed.kind() == Kind.CLIENT
            && timed.failed()
            && (timed.exceededDeadline() || span.exceededDeadline())
            && (double) timed.nanos() >= usualNanos.getOrDefault(target(span), 0.0)
            && attempts.stream().noneMatch(Attempt::failed);
    // The response of a span that is nearly as long as the caller's is still on its way.
    boolean timedOut =
        isCutOff || (timed.failed() && !span.failed() && span.nanos() >= 0.9 * timed.nanos());
    long missing = isCutOff ? Math.max(0, Math.round(OVERRUN * timed.nanos()) - span.nanos()) : 0;
    if (missing > 0) {
      warnings.add(
          span.place(),
          "a request to "
              + address
              + " ends at its deadline, so its full duration is unknown; it is assumed to be 10% longer");
    }
    all.add(new TracedRequest(address, span, failed && !timedOut, timedOut, missing, attempts));
    return new Attempt(
        timed.start(), timed.end(), failed, timedOut, address, timed.attemptNumber());
  }

  private List<Attempt> attempts(RecordedSpan span) {
    List<Attempt> attempts = new ArrayList<>();
    // Some libraries record their client span under the name of the callee, which it then is.
    if (span.kind() != Kind.CLIENT || !forest.children(span).isEmpty()) {
      collect(span, attempts);
    }
    attempts.sort(Comparator.comparingLong(Attempt::start));
    return attempts;
  }

  /** Adds the calls that were made in a span, or in the spans of its service below it. */
  private void collect(RecordedSpan span, List<Attempt> attempts) {
    boolean isClient = span.kind() == Kind.CLIENT;
    if (isClient && span.isCancelled()) {
      warnings.add(span.place(), "a cancelled call, such as a hedge, is left out");
      return;
    }
    Map<Boolean, List<RecordedSpan>> byRemote =
        forest.children(span).stream()
            .collect(
                Collectors.partitioningBy(child ->
                    !child.service().equals(span.service())
                        || (isClient && child.kind() == Kind.SERVER)));
    List<RecordedSpan> remote = byRemote.getOrDefault(true, List.of());
    if (isClient && remote.size() == 1) {
      RecordedSpan server = remote.getFirst();
      attempts.add(attempt(server, span));
      // The client at the root may be far from the cluster.
      if (!span.failed() && !span.parent().isEmpty()) {
        roundTrips.add(Math.max(0, span.nanos() - server.nanos()));
      }
      return;
    }
    int before = attempts.size();
    remote.forEach(child -> attempts.add(within(span, attempt(child, child))));
    if (!isClient || span.databaseSystem().isEmpty()) {
      byRemote.getOrDefault(false, List.of()).forEach(child -> collect(child, attempts));
    }
    if (isClient && attempts.size() == before) {
      leaf(span).ifPresent(attempts::add);
    }
  }

  /** Moves a call that only the callee's clock has timed into the span that made it. */
  private Attempt within(RecordedSpan caller, Attempt call) {
    long start = Math.max(caller.start(), Math.min(call.start(), caller.end() - call.nanos()));
    if (start != call.start()) {
      warnings.add(
          caller.place(), "a span lies outside its parent, and is moved into it as for clock skew");
    }
    return new Attempt(
        start,
        start + call.nanos(),
        call.failed(),
        call.timedOut(),
        call.callee(),
        Math.max(call.number(), caller.attemptNumber()));
  }

  /** Returns the call to something that records no spans, such as a database. */
  private Optional<Attempt> leaf(RecordedSpan call) {
    if (call.databaseSystem()
        .filter(system -> system.matches("sqlite|h2|h2database"))
        .isPresent()) {
      return Optional.empty();
    }
    Optional<String> peer =
        SpanNameResolver.peer(call)
            .map(name ->
                call.databaseSystem().isPresent() && recordedServices.contains(name)
                    ? name + "-db"
                    : name)
            .filter(name -> !recordedServices.contains(name));
    if (peer.isEmpty()) {
      warnings.add(
          call.place(),
          "a client span has no server span and names no external service, so it counts as waiting");
      return Optional.empty();
    }
    Address address = names.address(peer.get(), SpanNameResolver.peerOperation(call), call.place());
    return Optional.of(attempt(address, call, call, List.of()));
  }
}
