package dev.faultline.cli.importer.traces;

import dev.faultline.cli.support.FileErrors;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Reads OTLP JSON, JSON Lines of it, and the JSON of Jaeger's query service. */
public final class TraceReader {
  /** The size limit of a file, which takes about ten times its size in memory. */
  public static final int MAX_MEBIBYTES = 32;

  private TraceReader() {}

  /**
   * Returns the call graph that the traces of a file show.
   *
   * @throws InputException if the file is unreadable, malformed, too large or without requests
   */
  public static ObservedCallGraph read(Path file) {
    Place place = Place.whole(file.toString());
    List<RecordedSpan> spans = spans(contents(file, place), place);
    if (spans.isEmpty()) {
      throw new InputException(
          place, "no spans; expected OTLP JSON with resourceSpans, or Jaeger JSON with data");
    }
    Warnings warnings = new Warnings();
    RequestAssembler requests = new RequestAssembler(spans, warnings);
    if (requests.entries().isEmpty()) {
      throw new InputException(place, "no request in these traces reaches a service");
    }
    boolean isSelection = spans.stream().anyMatch(RecordedSpan::isSimulated);
    warnings.addIf(
        isSelection,
        "the traces of a run favour failed and slow requests, so errors and times are overstated");
    OptionalDouble rate = isSelection ? OptionalDouble.empty() : requests.perSecond();
    return CallGraphEstimator.estimate(requests.entries(), requests.all(), rate, warnings);
  }

  private static byte[] contents(Path file, Place place) {
    int limit = MAX_MEBIBYTES << 20;
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(limit + 1);
      if (bytes.length > limit) {
        throw new InputException(
            place, "larger than " + MAX_MEBIBYTES + " MiB; export fewer traces");
      }
      return bytes;
    } catch (IOException e) {
      throw new InputException(place, "cannot read it: " + FileErrors.reason(e));
    }
  }

  private static List<RecordedSpan> spans(byte[] bytes, Place file) {
    List<RecordedSpan> spans = new ArrayList<>();
    JsonValue.forEachDocument(
        bytes,
        file,
        document -> {
          // Tempo calls the list batches; Jaeger's API v3 wraps the document in a result.
          JsonValue otlp = document.has("result") ? document.get("result") : document;
          if (otlp.has("resourceSpans") || otlp.has("batches")) {
            for (JsonValue resource : otlp.get("resourceSpans", "batches").items()) {
              spans.addAll(OtlpSpans.of(resource));
            }
          } else if (document.has("data")) {
            document.get("data").items().forEach(trace -> spans.addAll(JaegerSpans.of(trace)));
          } else if (document.has("processes")) {
            spans.addAll(JaegerSpans.of(document));
          }
        });
    return spans;
  }
}
