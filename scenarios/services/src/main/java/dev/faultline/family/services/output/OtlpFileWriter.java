package dev.faultline.family.services.output;

import dev.faultline.output.record.JsonHelpers;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.JacksonIOException;

/** Writes sampled traces in the JSON encoding of the OpenTelemetry protocol, on one line. */
final class OtlpFileWriter {
  /** Virtual time 0 is 2000-01-01T00:00Z, because OTLP reads a time of 0 as missing. */
  private static final long EPOCH_NANOS = 946_684_800_000_000_000L;

  private static final int KIND_SERVER = 2;
  private static final int KIND_CLIENT = 3;
  private static final int STATUS_ERROR = 2;
  private static final HexFormat HEX = HexFormat.of();

  private final JsonGenerator json;
  private final long seed;

  private record Resource(String service, NodeId node) {}

  private record TracedSpan(SampledTrace trace, Span span) {}

  private OtlpFileWriter(JsonGenerator json, long seed) {
    this.json = json;
    this.seed = seed;
  }

  static void write(Path file, List<SampledTrace> traces, long seed) throws IOException {
    Map<Resource, List<TracedSpan>> resources = new LinkedHashMap<>();
    for (SampledTrace trace : traces) {
      for (Span span : trace.spans()) {
        resources
            .computeIfAbsent(new Resource(span.service(), span.node()), key -> new ArrayList<>())
            .add(new TracedSpan(trace, span));
      }
    }
    try (Writer writer = Files.newBufferedWriter(file, StandardCharsets.UTF_8);
        JsonGenerator json = JsonHelpers.lines(writer)) {
      OtlpFileWriter otlp = new OtlpFileWriter(json, seed);
      json.writeStartObject();
      JsonHelpers.objects(
          json,
          "resourceSpans",
          List.copyOf(resources.entrySet()),
          each -> otlp.resourceSpans(each.getKey(), each.getValue()));
      json.writeEndObject();
      JsonHelpers.end(json);
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  private void resourceSpans(Resource resource, List<TracedSpan> spans) {
    json.writeObjectPropertyStart("resource");
    json.writeArrayPropertyStart("attributes");
    attribute("service.name", "stringValue", resource.service());
    attribute("service.instance.id", "stringValue", resource.node().name());
    if (!resource.service().equals(CallGraph.INGRESS)) {
      attribute("k8s.pod.name", "stringValue", resource.node().name());
    }
    json.writeEndArray();
    json.writeEndObject();
    json.writeArrayPropertyStart("scopeSpans");
    json.writeStartObject();
    json.writeObjectPropertyStart("scope");
    json.writeStringProperty("name", "faultline");
    json.writeEndObject();
    JsonHelpers.objects(json, "spans", spans, each -> span(each.trace(), each.span()));
    json.writeEndObject();
    json.writeEndArray();
  }

  private void span(SampledTrace trace, Span span) {
    // The seed fills the 128 bits, and keeps the traces of different seeds apart in one store.
    json.writeStringProperty("traceId", HEX.toHexDigits(seed) + HEX.toHexDigits(trace.id()));
    json.writeStringProperty("spanId", HEX.toHexDigits(span.id()));
    if (span.parent() != 0) {
      json.writeStringProperty("parentSpanId", HEX.toHexDigits(span.parent()));
    }
    json.writeStringProperty("name", span.name());
    json.writeNumberProperty("kind", span.kind() == Span.Kind.SERVER ? KIND_SERVER : KIND_CLIENT);
    json.writeStringProperty("startTimeUnixNano", Long.toString(EPOCH_NANOS + span.start()));
    json.writeStringProperty("endTimeUnixNano", Long.toString(EPOCH_NANOS + span.end()));
    if (span.parent() == 0 && trace.dropped() > 0) {
      json.writeArrayPropertyStart("attributes");
      attribute("faultline.dropped_spans", "intValue", Integer.toString(trace.dropped()));
      json.writeEndArray();
    }
    if (span.failed()) {
      json.writeObjectPropertyStart("status");
      json.writeNumberProperty("code", STATUS_ERROR);
      json.writeStringProperty("message", span.error());
      json.writeEndObject();
    }
  }

  private void attribute(String key, String type, String value) {
    json.writeStartObject();
    json.writeStringProperty("key", key);
    json.writeObjectPropertyStart("value");
    json.writeStringProperty(type, value);
    json.writeEndObject();
    json.writeEndObject();
  }
}
