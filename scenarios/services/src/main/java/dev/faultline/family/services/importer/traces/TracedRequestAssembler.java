package dev.faultline.family.services.importer.traces;

import dev.faultline.family.services.importer.traces.RecordedSpan.Kind;
import dev.faultline.family.services.importer.traces.SpanAccounting.Owner;
import dev.faultline.family.services.importer.traces.TracedRequest.Address;
import dev.faultline.family.services.importer.traces.TracedRequest.Attempt;
import dev.faultline.protocols.services.callgraph.CallGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns spans into requests: internal spans fold into the request in which they were recorded. */
final class TracedRequestAssembler {
  /** A span that its deadline cut off must outlast the timeout in the scenario too. */
  private static final double OVERRUN = 1.1;

  private static final Pattern CONNECTION_SETUP =
      Pattern.compile("(?i)\\b(dns|tcp|tls|connect)\\b");

  private final TraceImportWarnings warnings;
  private final SpanAccounting accounting;
  private final SpanForest forest;
  private final HealthCheckDetector healthChecks;
  private final Set<String> recordedServices = new HashSet<>();

  /** The services that call others but receive nothing, so their spans are their parents' work. */
  private final Set<String> secondNames = new HashSet<>();

  private final EndpointNameAllocator names;

  /** The mean duration of the successful spans of each {@link #target}; never iterated. */
  private final Map<List<String>, Double> usualNanos;

  private final List<TracedRequest> all = new ArrayList<>();
  private final List<Arrival> arrivals = new ArrayList<>();

  /**
   * A request that entered the system.
   *
   * @param weight the number of requests for which sampling kept this one
   */
  record Arrival(Attempt call, double weight) {}

  /** The calls that a request has made so far; the ingress has no owner. */
  private record Caller(Optional<Owner> owner, List<Attempt> attempts) {
    Caller(Optional<Owner> owner) {
      this(owner, new ArrayList<>());
    }

    List<Attempt> inOrder() {
      return attempts.stream().sorted(Comparator.comparingLong(Attempt::start)).toList();
    }
  }

  TracedRequestAssembler(
      List<RecordedSpan> spans,
      HealthCheckDetector healthChecks,
      TraceImportWarnings warnings,
      SpanAccounting accounting) {
    this.healthChecks = healthChecks;
    this.warnings = warnings;
    this.accounting = accounting;
    this.forest = new SpanForest(spans, warnings, accounting);
    this.names = new EndpointNameAllocator(warnings);
    for (RecordedSpan span : spans) {
      recordedServices.add(span.service());
      // Istio appends the namespace to a service, but its client spans name only the host.
      span.attribute("istio.canonical_service").ifPresent(recordedServices::add);
    }
    spans.stream()
        .filter(span ->
            span.kind() == Kind.CLIENT
                && span.attribute("peer.service")
                    .filter(peer -> !peer.equals(span.service()))
                    .isPresent())
        .forEach(span -> secondNames.add(span.service()));
    spans.stream()
        .filter(span ->
            span.kind() == Kind.SERVER || span.kind() == Kind.CONSUMER || span.parent().isEmpty())
        .forEach(span -> secondNames.remove(span.service()));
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

  SpanAccounting accounting() {
    return accounting;
  }

  EndpointNameAllocator names() {
    return names;
  }

  List<Arrival> arrivals() {
    return arrivals;
  }

  /**
   * One latency applies to every call, so it must let the fastest be as fast as it was traced. A
   * call that shows no time in transit can spend only its callee's self time there.
   */
  Optional<Duration> roundTrip() {
    Map<Address, List<Long>> limits = new TreeMap<>();
    for (TracedRequest request : all) {
      if (request.transitNanos().orElse(0) > 0
          || (request.isClean() && request.span().nanos() > 0)) {
        request
            .transitNanos()
            .ifPresent(transit ->
                limits
                    .computeIfAbsent(request.address(), first -> new ArrayList<>())
                    .add(transit > 0 ? transit : request.selfNanos()));
      }
    }
    return limits.values().stream()
        .flatMap(times -> median(times).stream())
        .min(Long::compare)
        .map(Duration::ofNanos)
        .filter(any -> all.stream().anyMatch(request -> request.transitNanos().orElse(0) > 0));
  }

  private static Optional<Long> median(List<Long> values) {
    return values.stream().sorted().skip(values.size() / 2).findFirst();
  }

  /** A proxy or a load generator at the root is no service: the requests enter where it calls. */
  private List<Attempt> enter(RecordedSpan root) {
    Caller ingress = new Caller(Optional.empty());
    if (!root.isTelemetry() && healthChecks.isHealthCheck(forest.subtree(root))) {
      warnings.add(root.place(), "a health check or a scrape is left out");
      forest.leaveOut(root, "it belongs to a health check or a scrape");
    } else if (root.isTelemetry()
        || root.isOfGateway()
        || root.service().equals(CallGraph.INGRESS)
        || LoadGeneratorNames.matches(root.service())) {
      collect(root, ingress);
    } else if (root.kind() == Kind.CLIENT) {
      warnings.add(
          root.place(),
          "a trace starts with a client span, so its call counts as a request to the ingress");
      collect(root, ingress);
    } else {
      ingress.attempts().add(attempt(ingress, root, root));
    }
    return ingress.inOrder();
  }

  /** Records the request of a span, and returns it as its caller saw it in {@code timed}. */
  private Attempt attempt(Caller caller, RecordedSpan span, RecordedSpan timed) {
    Address address = names.address(span.service(), SpanNameResolver.operation(span), span.place());
    Caller request = new Caller(Optional.of(new Owner(address, span.revision())));
    // Some libraries record their client span under the name of the callee, which it then is.
    if (span.kind() == Kind.CLIENT && forest.children(span).isEmpty()) {
      accounting.work(span, request.owner());
    } else {
      collect(span, request);
    }
    return attempt(caller, address, span, timed, request.inOrder());
  }

  private Attempt attempt(
      Caller caller,
      Address address,
      RecordedSpan span,
      RecordedSpan timed,
      List<Attempt> attempts) {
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
    all.add(
        new TracedRequest(
            address,
            span,
            failed && !timedOut,
            timedOut,
            missing,
            transitNanos(caller, timed, span),
            attempts));
    return new Attempt(
        timed.start(),
        timed.end(),
        failed,
        timedOut,
        address,
        timed.attemptNumber(),
        timed.sender(),
        1);
  }

  /** Adds the calls that were made in a span, or in the spans of its service below it. */
  private void collect(RecordedSpan span, Caller caller) {
    if (span.isTelemetry()) {
      forest.leaveOut(span, "telemetry is sent in the background");
    } else if (span.kind() != Kind.CLIENT) {
      if (span.kind() == Kind.PRODUCER) {
        warnings.add(
            span.place(),
            span.service()
                + " sends messages, which counts as waiting; the broker is not imported, so its failure costs nothing");
      }
      collectChildren(span, caller);
    } else if (span.isCancelled()) {
      warnings.add(span.place(), "a cancelled call, such as a hedge, is left out");
      forest.leaveOut(span, "it belongs to a cancelled call, such as a hedge");
    } else {
      collectCall(span, caller);
    }
  }

  private void collectChildren(RecordedSpan span, Caller caller) {
    accounting.work(span, caller.owner());
    for (RecordedSpan child : forest.children(span)) {
      if (isRemote(span, child)) {
        caller.attempts().add(within(span, attempt(caller, child, child)));
      } else {
        if (!child.service().equals(span.service()) && !isCallToOtherPeer(child)) {
          warnings.add(
              child.place(),
              child.service()
                  + " has no server span, so it is taken for another name of the service above it");
        }
        collect(child, caller);
      }
    }
  }

  /** A client span is one call, unless it only encloses several. */
  private void collectCall(RecordedSpan span, Caller caller) {
    Map<Boolean, List<RecordedSpan>> byRemote =
        forest.children(span).stream()
            .collect(Collectors.partitioningBy(child -> isRemote(span, child)));
    List<RecordedSpan> remote = byRemote.getOrDefault(true, List.of());
    List<RecordedSpan> local =
        byRemote.getOrDefault(false, List.of()).stream()
            .flatMap(child -> forest.subtree(child).stream())
            .toList();
    if (remote.size() > 1
        || local.stream().anyMatch(inner -> isSeparateCall(span, inner, remote))) {
      collectChildren(span, caller);
      return;
    }
    Optional<Attempt> call =
        remote.isEmpty()
            ? leaf(caller, span)
            : Optional.of(attempt(caller, remote.getFirst(), span));
    call.ifPresent(caller.attempts()::add);
    for (RecordedSpan part : Stream.concat(Stream.of(span), local.stream()).toList()) {
      if (call.isPresent()) {
        accounting.call(part, caller.owner(), call.get().callee());
      } else if (isEmbeddedDatabase(span) && caller.owner().isPresent()) {
        accounting.work(part, caller.owner());
      } else {
        accounting.leftOut(part, "its call has no server span and names no external service");
      }
    }
  }

  private boolean isRemote(RecordedSpan parent, RecordedSpan child) {
    boolean isOfSameProcess = parent.kind() != Kind.CLIENT && secondNames.contains(child.service());
    return (!child.service().equals(parent.service())
            && !isCallToOtherPeer(child)
            && !isOfSameProcess)
        || (parent.kind() == Kind.CLIENT && child.kind() == Kind.SERVER);
  }

  /** One process may record its calls under another name than its requests. */
  private boolean isCallToOtherPeer(RecordedSpan span) {
    return span.kind() == Kind.CLIENT
        && forest.children(span).isEmpty()
        && span.attribute("peer.service")
            .filter(peer -> !recordedServices.contains(peer))
            .isPresent();
  }

  /** Tells a call within a client span from the span's own steps, such as opening a connection. */
  private boolean isSeparateCall(
      RecordedSpan outer, RecordedSpan inner, List<RecordedSpan> servers) {
    if (inner.kind() == Kind.SERVER || !inner.service().equals(outer.service())) {
      return true;
    }
    Optional<String> peer = externalPeer(inner);
    return inner.kind() == Kind.CLIENT
        && outer.databaseSystem().isEmpty()
        && !CONNECTION_SETUP.matcher(inner.name()).find()
        && peer.isPresent()
        && (servers.isEmpty() || !peer.equals(externalPeer(outer)));
  }

  /** The client of a request from outside may be far from the cluster. */
  private static OptionalLong transitNanos(Caller caller, RecordedSpan timed, RecordedSpan span) {
    return caller.owner().isEmpty() || (timed.failed() && !timed.equals(span))
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, timed.nanos() - span.nanos()));
  }

  /** Moves a call that only the callee's clock has timed into the span that made it. */
  private Attempt within(RecordedSpan caller, Attempt call) {
    long start = Math.max(caller.start(), Math.min(call.start(), caller.end() - call.nanos()));
    if (start != call.start()) {
      warnings.add(
          caller.place(),
          "a span lies outside its parent, and is moved into it as for clock skew; if its parent did not wait for it, that call is false");
    }
    return new Attempt(
        start,
        start + call.nanos(),
        call.failed(),
        call.timedOut(),
        call.callee(),
        Math.max(call.number(), caller.attemptNumber()),
        caller.kind() == Kind.CLIENT || caller.isOfGateway() ? caller.id() : call.sender(),
        1);
  }

  /** Returns the call to something that records no spans, such as a database. */
  private Optional<Attempt> leaf(Caller caller, RecordedSpan call) {
    if (isEmbeddedDatabase(call)) {
      return Optional.empty();
    }
    Optional<String> peer = externalPeer(call);
    if (peer.isEmpty()) {
      warnings.add(
          call.place(),
          "a client span has no server span and names no external service, so it counts as waiting");
      return Optional.empty();
    }
    Address address = names.address(peer.get(), SpanNameResolver.peerOperation(call), call.place());
    return Optional.of(attempt(caller, address, call, call, List.of()));
  }

  private static boolean isEmbeddedDatabase(RecordedSpan call) {
    return call.databaseSystem()
        .filter(system -> system.matches("sqlite|h2|h2database"))
        .isPresent();
  }

  private Optional<String> externalPeer(RecordedSpan call) {
    return SpanNameResolver.peer(call)
        .map(name ->
            call.databaseSystem().isPresent() && recordedServices.contains(name)
                ? name + "-db"
                : name)
        .filter(name -> !recordedServices.contains(name));
  }
}
