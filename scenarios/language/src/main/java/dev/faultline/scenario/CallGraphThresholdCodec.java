package dev.faultline.scenario;

import dev.faultline.metrics.CallGraphThreshold;
import dev.faultline.metrics.CallGraphThreshold.Measure;
import dev.faultline.metrics.Threshold;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a gate on a service, {@code { name: api, p99: "< 50ms" }}, or on an edge, {@code {
 * from: api, to: db, availability: ">= 99%" }}. {@link CallGraphGateValidator} checks the names.
 */
record CallGraphThresholdCodec(boolean isEdge) implements Codec<CallGraphThreshold> {

  static final String NAME = "name";
  static final String FROM = "from";
  static final String TO = "to";

  private record Limit(Measure measure, Threshold threshold) {}

  @Override
  public String what() {
    return isEdge
        ? "an edge with one limit such as { from: api, to: db, p99: \"< 50ms\" }"
        : "a service with one limit such as { name: api, availability: \">= 99.9%\" }";
  }

  private List<String> subjectKeys() {
    return isEdge ? List.of(FROM, TO) : List.of(NAME);
  }

  @Override
  public CallGraphThreshold read(Value value) {
    OneOfCodec<Limit> limits = limits();
    Keys keys =
        Keys.of(
            value, Stream.concat(subjectKeys().stream(), limits.keys().stream()).toList(), this);
    Optional<String> caller =
        isEdge ? Optional.of(keys.require(FROM, Codecs.TEXT)) : Optional.empty();
    String service = keys.require(isEdge ? TO : NAME, Codecs.TEXT);
    Limit limit = limits.readOnly(keys);
    return new CallGraphThreshold(caller, service, limit.measure(), limit.threshold());
  }

  private OneOfCodec<Limit> limits() {
    OneOfCodec<Limit> limits = OneOfCodec.of(what());
    for (Measure measure : Measure.values()) {
      if (measure.isOfCalls() || !isEdge) {
        limits =
            limits.or(
                measure.key(),
                about(measure),
                limit -> limit.measure() == measure,
                ThresholdCodecs.of(measure.unit())
                    .as(threshold -> new Limit(measure, threshold), Limit::threshold));
      }
    }
    return limits;
  }

  private static String about(Measure measure) {
    return switch (measure) {
      case AVAILABILITY -> "The limit on the share of calls that succeeded, after retries.";
      case P50 -> "The limit on the median latency of the successful calls.";
      case P99 -> "The limit on the 99th percentile of the latency of the successful calls.";
      case ATTEMPTS_PER_CALL -> "The limit on the mean number of attempts of a call.";
      case READY_PODS -> "The limit on the number of ready pods, which must hold at all times.";
      case RESTARTS -> "The limit on the number of container restarts.";
    };
  }

  @Override
  public Tree write(CallGraphThreshold gate) {
    List<Tree.Entry> entries = new ArrayList<>();
    gate.caller().ifPresent(caller -> entries.add(Tree.entry(FROM, Tree.text(caller))));
    entries.add(Tree.entry(isEdge ? TO : NAME, Tree.text(gate.service())));
    entries.add(limits().entry(new Limit(gate.measure(), gate.threshold())));
    return Tree.mapping(entries);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = limits().properties(schemas);
    for (String key : subjectKeys()) {
      String about = key.equals(FROM) ? "The calling service, or ingress." : "The called service.";
      schemas.addProperty(properties, key, about, Codecs.TEXT);
    }
    return schemas
        .closedObject(properties, subjectKeys())
        .setAll(schemas.exactlyOne(limits().keys()));
  }
}
