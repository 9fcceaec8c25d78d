package dev.faultline.family.services.importer.traces;

import dev.faultline.family.services.importer.accounting.InputLedger;
import dev.faultline.family.services.importer.traces.ObservedCallGraph.Call;
import dev.faultline.family.services.importer.traces.TracedRequest.Address;
import dev.faultline.family.services.importer.traces.TracedRequest.Attempt;
import dev.faultline.family.services.importer.traces.TracedRequestAssembler.Arrival;
import dev.faultline.output.support.FileErrors;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads OTLP JSON, the JSON of Jaeger's query service and that of Zipkin, or JSON Lines of them.
 */
public final class TraceReader {
  /** The size limit of all files together, which take about ten times their size in memory. */
  public static final int MAX_MEBIBYTES = 32;

  /** Fewer requests show no rate: two that are a millisecond apart are not 1000 per second. */
  private static final int MIN_ARRIVALS = 20;

  /** The graph of a file, and its spans, of which those of requests have no disposition yet. */
  public record Traces(ObservedCallGraph graph, SpanAccounting spans) {}

  private TraceReader() {}

  /** Like {@link #read(List, Place, Set, InputLedger)}, for callers that need only the graph. */
  public static ObservedCallGraph read(Path file) {
    return read(List.of(file), Place.whole(file.toString()), Set.of(), new InputLedger()).graph();
  }

  /**
   * Returns the call graph that the traces of some files show, and adds their spans to a ledger.
   *
   * @param place names the files as a whole
   * @param probePaths the paths that the probes of the manifests request
   * @throws InputException if the files are unreadable, malformed, too large or without requests
   */
  public static Traces read(
      List<Path> files, Place place, Set<String> probePaths, InputLedger ledger) {
    TraceImportWarnings warnings = new TraceImportWarnings();
    List<RecordedSpan> spans = SidecarSpanMerger.merge(spans(files, ledger, warnings));
    if (spans.isEmpty()) {
      throw new InputException(
          place,
          "no spans; expected OTLP JSON with resourceSpans, Jaeger JSON with data, or a list of Zipkin spans");
    }
    SpanAccounting accounting = new SpanAccounting(spans, ledger);
    TracedRequestAssembler requests =
        new TracedRequestAssembler(
            spans, new HealthCheckDetector(probePaths), warnings, accounting);
    if (requests.arrivals().isEmpty()) {
      throw new InputException(place, "no request in these traces reaches a service");
    }
    boolean isSelection = spans.stream().anyMatch(RecordedSpan::isSimulated);
    if (isSelection) {
      warnings.add(
          place,
          "these traces come from a simulated run, which keeps failed and slow requests preferentially, so errors and times are overstated");
    }
    List<Call> routes = routes(requests.arrivals());
    ObservedCallGraph graph =
        new ObservedCallGraph(
            CallGraphEstimator.estimate(requests, routes, place, warnings),
            routes,
            isSelection ? OptionalDouble.empty() : perSecond(requests.arrivals()),
            requests.roundTrip(),
            warnings.lines());
    return new Traces(graph, accounting);
  }

  private static List<Call> routes(List<Arrival> arrivals) {
    SortedMap<Address, List<Arrival>> byCallee = new TreeMap<>();
    for (Arrival arrival : arrivals) {
      byCallee.computeIfAbsent(arrival.call().callee(), callee -> new ArrayList<>()).add(arrival);
    }
    double total = weight(arrivals);
    List<Call> routes = new ArrayList<>();
    byCallee.forEach((callee, own) -> {
      List<Attempt> calls = own.stream().map(Arrival::call).toList();
      routes.add(
          new Call(
              callee.service(),
              callee.endpoint(),
              1,
              weight(own) / total,
              false,
              false,
              RetryDetector.attemptLimit(calls, Attempt::number),
              RetryDetector.attemptLimit(calls, Attempt::senders),
              Optional.empty()));
    });
    return routes;
  }

  private static OptionalDouble perSecond(List<Arrival> arrivals) {
    LongSummaryStatistics starts =
        arrivals.stream().mapToLong(arrival -> arrival.call().start()).summaryStatistics();
    if (arrivals.size() < MIN_ARRIVALS || starts.getMax() == starts.getMin()) {
      return OptionalDouble.empty();
    }
    double sampled = (arrivals.size() - 1) * 1e9 / (starts.getMax() - starts.getMin());
    return OptionalDouble.of(sampled * weight(arrivals) / arrivals.size());
  }

  private static double weight(List<Arrival> arrivals) {
    return arrivals.stream().mapToDouble(Arrival::weight).sum();
  }

  private static byte[] contents(Path file, Place place, int limit) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(limit + 1);
      if (bytes.length > limit) {
        throw new InputException(
            place, "the traces are larger than " + MAX_MEBIBYTES + " MiB; export fewer of them");
      }
      return bytes;
    } catch (IOException e) {
      throw new InputException(place, "cannot read it: " + FileErrors.reason(e));
    }
  }

  private static List<RecordedSpan> spans(
      List<Path> files, InputLedger ledger, TraceImportWarnings warnings) {
    List<RecordedSpan> spans = new ArrayList<>();
    // The two halves of a Zipkin span are reported by different services, in different documents.
    List<JsonValue> zipkin = new ArrayList<>();
    int remainingBytes = MAX_MEBIBYTES << 20;
    for (Path file : files) {
      Place place = Place.whole(file.toString());
      byte[] bytes = contents(file, place, remainingBytes);
      remainingBytes -= bytes.length;
      JsonValue.forEachDocument(
          bytes,
          place,
          document -> {
            for (JsonValue part : flattened(document)) {
              if (part.has("traceId") && part.has("id")) {
                zipkin.add(part);
              } else {
                spans.addAll(otlpOrJaeger(part, warnings));
              }
            }
          });
    }
    spans.addAll(ZipkinSpanDecoder.of(zipkin, ledger));
    return spans;
  }

  /** Zipkin's API returns a list of spans, or a list of such lists. */
  private static List<JsonValue> flattened(JsonValue value) {
    return value.isList()
        ? value.items().stream().flatMap(item -> flattened(item).stream()).toList()
        : List.of(value);
  }

  private static List<RecordedSpan> otlpOrJaeger(JsonValue document, TraceImportWarnings warnings) {
    // Jaeger's API v3 wraps it in a result; Tempo wraps it in a trace, or says batches.
    JsonValue otlp =
        document.has("result") || document.has("trace")
            ? document.get("result", "trace")
            : document;
    if (otlp.has("resourceSpans") || otlp.has("batches")) {
      return otlp.get("resourceSpans", "batches").items().stream()
          .flatMap(resource -> OtlpSpanDecoder.of(resource).stream())
          .toList();
    }
    if (document.has("data") || document.has("processes")) {
      return (document.has("data") ? document.get("data").items() : List.of(document))
          .stream().flatMap(trace -> JaegerSpanDecoder.of(trace).stream()).toList();
    }
    warnings.add(
        document.place(), "a document is not OTLP, Jaeger or Zipkin JSON, and is not read");
    return List.of();
  }
}
