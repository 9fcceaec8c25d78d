package dev.faultline.cli.importer.traces;

import dev.faultline.callgraph.CallGraph;
import dev.faultline.cli.importer.traces.RecordedSpan.Kind;
import dev.faultline.cli.importer.traces.Request.Address;
import dev.faultline.cli.importer.traces.Request.Attempt;
import dev.faultline.scenario.tree.InputException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/** Links spans into requests: internal spans fold into the request in which they were recorded. */
final class RequestAssembler {
  private static final int MAX_DEPTH = 400;

  private final Warnings warnings;
  private final Set<String> recordedServices = new HashSet<>();
  private final NameTable names;
  private final Map<SpanId, List<RecordedSpan>> children = new HashMap<>();
  private final List<Request> all = new ArrayList<>();
  private final List<Address> entries = new ArrayList<>();
  private final LongSummaryStatistics arrivals = new LongSummaryStatistics();

  private record SpanId(String trace, String span) {
    static SpanId of(RecordedSpan span) {
      return new SpanId(span.trace(), span.id());
    }
  }

  RequestAssembler(List<RecordedSpan> spans, Warnings warnings) {
    this.warnings = warnings;
    spans.forEach(span -> recordedServices.add(span.service()));
    this.names = new NameTable(recordedServices);
    link(spans).forEach(this::enter);
  }

  List<Request> all() {
    return all;
  }

  /** Returns the endpoint of each request that entered the system. */
  List<Address> entries() {
    return entries;
  }

  OptionalDouble perSecond() {
    return arrivals.getMax() > arrivals.getMin()
        ? OptionalDouble.of(
            (arrivals.getCount() - 1) * 1e9 / (arrivals.getMax() - arrivals.getMin()))
        : OptionalDouble.empty();
  }

  /** Fills in the children, and returns the roots. */
  private List<RecordedSpan> link(List<RecordedSpan> spans) {
    Map<SpanId, RecordedSpan> byId = new LinkedHashMap<>();
    for (RecordedSpan span : spans) {
      warnings.addIf(
          byId.putIfAbsent(SpanId.of(span), span) != null,
          "a span has the id of an earlier one, and is left out");
    }
    List<RecordedSpan> roots = new ArrayList<>();
    for (RecordedSpan span : byId.values()) {
      requireRoot(span, byId);
      SpanId parent = new SpanId(span.trace(), span.parent());
      if (span.parent().isEmpty()) {
        roots.add(span);
      } else if (!byId.containsKey(parent)) {
        warnings.add("the parent of a span is missing, so the span counts as a root");
        roots.add(span);
      } else if (span.kind() == Kind.CONSUMER) {
        warnings.add("a consumer of messages is not awaited, so its span counts as a root");
        roots.add(span);
      } else {
        children.computeIfAbsent(parent, id -> new ArrayList<>()).add(span);
      }
    }
    return roots;
  }

  private static void requireRoot(RecordedSpan span, Map<SpanId, RecordedSpan> byId) {
    RecordedSpan above = span;
    for (int depth = 0; above != null && !above.parent().isEmpty(); depth++) {
      if (depth == MAX_DEPTH) {
        throw new InputException(
            span.place(),
            "the parents of this span form a cycle, or more than " + MAX_DEPTH + " levels");
      }
      above = byId.get(new SpanId(span.trace(), above.parent()));
    }
  }

  /** A proxy or a load generator at the root is no service: the requests enter where it calls. */
  private void enter(RecordedSpan root) {
    if (!root.service().equals(CallGraph.INGRESS) && root.kind() != Kind.CLIENT) {
      entries.add(request(root));
      arrivals.accept(root.start());
      return;
    }
    warnings.addIf(
        !root.service().equals(CallGraph.INGRESS),
        "a trace starts with a client span, so its call counts as a request to the ingress");
    for (Attempt attempt : Request.withoutRetried(attempts(root))) {
      attempt.callee().ifPresent(entries::add);
      arrivals.accept(attempt.start());
    }
  }

  private Address request(RecordedSpan span) {
    Address address = names.address(span.service(), span.operation());
    all.add(new Request(address, span, false, attempts(span)));
    return address;
  }

  private List<Attempt> attempts(RecordedSpan span) {
    List<Attempt> attempts = new ArrayList<>();
    collect(span, attempts);
    attempts.sort(Comparator.comparingLong(Attempt::start));
    return attempts;
  }

  /** Adds the calls that were made in a span, or in the spans of its service below it. */
  private void collect(RecordedSpan span, List<Attempt> attempts) {
    int before = attempts.size();
    boolean isClient = span.kind() == Kind.CLIENT;
    List<RecordedSpan> below = children.getOrDefault(SpanId.of(span), List.of());
    for (RecordedSpan child : below) {
      if (!child.service().equals(span.service()) || (isClient && child.kind() == Kind.SERVER)) {
        RecordedSpan timed = isClient && below.size() == 1 ? span : child;
        attempts.add(attempt(timed, timed.failed() || child.failed(), Optional.of(request(child))));
      } else if (span.databaseSystem().isEmpty() || !isClient) {
        collect(child, attempts);
      }
    }
    if (attempts.size() == before && isClient) {
      attempts.add(attempt(span, span.failed(), leaf(span)));
    }
  }

  private static Attempt attempt(RecordedSpan span, boolean failed, Optional<Address> callee) {
    return new Attempt(span.start(), span.end(), failed, callee);
  }

  /** Returns the endpoint for a call to something that records no spans, such as a database. */
  private Optional<Address> leaf(RecordedSpan call) {
    Optional<String> database =
        call.databaseSystem()
            .map(system ->
                system + call.attribute("db.namespace", "db.name").map("-"::concat).orElse(""));
    Optional<String> peer =
        call.attribute("peer.service")
            .or(() -> database)
            .or(() -> call.attribute("server.address", "net.peer.name"));
    if (peer.isEmpty() || (database.isEmpty() && recordedServices.contains(peer.get()))) {
      warnings.add(
          "a client span has no server span and names no external service, so its call is left out");
      return Optional.empty();
    }
    Address address =
        database.isPresent()
            ? names.address(
                recordedServices.contains(peer.get()) ? peer.get() + "-db" : peer.get(),
                call.attribute("db.operation.name", "db.operation").orElse("query"))
            : names.address(peer.get(), call.operation());
    all.add(new Request(address, call, database.isPresent(), List.of()));
    return Optional.of(address);
  }
}
