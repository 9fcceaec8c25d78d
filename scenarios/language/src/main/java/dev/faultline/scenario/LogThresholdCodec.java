package dev.faultline.scenario;

import dev.faultline.metrics.LogThreshold;
import dev.faultline.partitioned.KafkaMetric;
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

/** Codec for a gate on a partitioned log: {@code { group: billing, stall: "< 5s" }}. */
record LogThresholdCodec() implements Codec<LogThreshold> {
  static final String KEY = "log";
  private static final String TOPIC = "topic";
  private static final String GROUP = "group";

  /** Returns the key that restricts a gate on this figure. */
  static String subjectKey(KafkaMetric measure) {
    return measure.isOfGroups() ? GROUP : TOPIC;
  }

  @Override
  public String what() {
    return "one limit such as { lost: \"<= 0\" } or { group: billing, stall: \"< 5s\" }";
  }

  @Override
  public LogThreshold read(Value value) {
    OneOfCodec<LogThreshold> limits = limits();
    Keys keys =
        Keys.of(
            value, Stream.concat(limits.keys().stream(), Stream.of(TOPIC, GROUP)).toList(), this);
    LogThreshold limit = limits.readOnly(keys);
    KafkaMetric measure = limit.measure();
    String other = measure.isOfGroups() ? TOPIC : GROUP;
    keys.get(other)
        .ifPresent(name -> {
          throw name.error(
              measure.key() + " is a figure of a " + subjectKey(measure) + ", not of a " + other);
        });
    return new LogThreshold(
        measure, keys.read(subjectKey(measure), Codecs.TEXT), limit.threshold());
  }

  private OneOfCodec<LogThreshold> limits() {
    OneOfCodec<LogThreshold> limits = OneOfCodec.of(what());
    for (KafkaMetric measure : KafkaMetric.values()) {
      limits =
          limits.or(
              measure.key(),
              "The limit on the " + measure.description() + ".",
              gate -> gate.measure() == measure,
              ThresholdCodecs.of(LogThreshold.unitOf(measure))
                  .as(
                      limit -> new LogThreshold(measure, Optional.empty(), limit),
                      LogThreshold::threshold));
    }
    return limits;
  }

  @Override
  public Tree write(LogThreshold gate) {
    List<Tree.Entry> entries = new ArrayList<>();
    gate.subject()
        .ifPresent(name -> entries.add(Tree.entry(subjectKey(gate.measure()), Tree.text(name))));
    entries.add(limits().entry(gate));
    return Tree.mapping(entries);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = limits().properties(schemas);
    schemas.addProperty(properties, TOPIC, "The topic to measure; all by default.", Codecs.TEXT);
    schemas.addProperty(properties, GROUP, "The group to measure; all by default.", Codecs.TEXT);
    return schemas.closedObject(properties, List.of()).setAll(schemas.exactlyOne(limits().keys()));
  }
}
