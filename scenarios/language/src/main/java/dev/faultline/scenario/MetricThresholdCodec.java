package dev.faultline.scenario;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricSubject;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.Threshold.Comparison;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a gate on a system's own figure: {@code { bytesMoved: { atMost: 1GB } }}. */
public record MetricThresholdCodec() implements Codec<MetricThreshold> {
  public static final String KEY = Metric.GATE;
  public static final String OF = Metric.OF;

  private static final List<Comparison> COMPARISONS =
      List.of(Comparison.AT_LEAST, Comparison.ABOVE, Comparison.AT_MOST, Comparison.BELOW);

  public static String keyOf(Comparison comparison) {
    return switch (comparison) {
      case AT_LEAST -> "atLeast";
      case ABOVE -> "above";
      case AT_MOST -> "atMost";
      case BELOW -> "below";
    };
  }

  @Override
  public String what() {
    return "one figure with its limit, such as { bytesMoved: { atMost: 1GB } }";
  }

  @Override
  public MetricThreshold read(Value value) {
    List<Value> keys = figureKeys(value);
    if (keys.isEmpty()) {
      throw value.expected(what());
    }
    if (keys.size() > 1) {
      throw keys.get(1).error("expected one figure; give each figure a check of its own");
    }
    String key = Codecs.TEXT.read(keys.getFirst());
    Value written = value.get(key).orElseThrow();
    List<MetricLimit> limits =
        written.tree() instanceof Tree.Mapping ? fromKeys(written) : fromSymbol(written);
    if (limits.isEmpty()) {
      throw written.expected("a limit such as { atMost: 1GB } or \"<= 1GB\"");
    }
    List<String> subject =
        value.get(OF).map(Codecs.TEXT::read).stream()
            .flatMap(names -> Stream.of(names.split(MetricSubject.SEPARATOR, -1)))
            .map(String::strip)
            .toList();
    return new MetricThreshold(Optional.empty(), subject, key, limits);
  }

  /** Returns the keys that name a figure. */
  public List<Value> figureKeys(Value gate) {
    return gate.keys(this).stream().filter(key -> !Codecs.TEXT.read(key).equals(OF)).toList();
  }

  private List<MetricLimit> fromKeys(Value value) {
    Keys keys =
        Keys.of(value, COMPARISONS.stream().map(MetricThresholdCodec::keyOf).toList(), this);
    List<MetricLimit> limits = new ArrayList<>();
    for (Comparison comparison : COMPARISONS) {
      keys.read(keyOf(comparison), Codecs.TEXT)
          .ifPresent(amount -> limits.add(new MetricLimit(comparison, amount.strip())));
    }
    return limits;
  }

  private static List<MetricLimit> fromSymbol(Value value) {
    return value.tree() instanceof Tree.Scalar scalar
        ? parse(scalar.text()).stream().toList()
        : List.of();
  }

  /** Reads the notation of the other gates: {@code "<= 1GB"}. */
  static Optional<MetricLimit> parse(String written) {
    String text = written.strip();
    return COMPARISONS.stream()
        .filter(comparison -> text.startsWith(comparison.symbol()))
        .findFirst()
        .map(comparison ->
            new MetricLimit(comparison, text.substring(comparison.symbol().length()).strip()));
  }

  @Override
  public Tree write(MetricThreshold gate) {
    List<Tree.Entry> entries = new ArrayList<>();
    entries.add(
        Tree.entry(
            gate.key(),
            Tree.mapping(
                gate.limits().stream()
                    .map(limit -> Tree.entry(keyOf(limit.comparison()), Tree.text(limit.amount())))
                    .toList())));
    if (!gate.subject().isEmpty()) {
      String names = String.join(" " + MetricSubject.SEPARATOR + " ", gate.subject());
      entries.add(Tree.entry(OF, Tree.text(names)));
    }
    return Tree.mapping(entries);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    for (Comparison comparison : COMPARISONS) {
      String about =
          "The figure is " + comparison.symbol() + " this amount, such as 1GB, 2s or 99%.";
      schemas.addProperty(properties, keyOf(comparison), about, Codecs.TEXT);
    }
    ObjectNode limits = schemas.closedObject(properties, List.of()).put("minProperties", 1);
    ObjectNode gate =
        schemas.mapOf(schemas.anyOf(List.of(limits, schemas.text("^ *(<=|>=|<|>).+$"))));
    schemas.addProperty(
        gate.putObject("properties"),
        OF,
        "The part of the system that the figure is about; the whole system by default.",
        Codecs.TEXT);
    gate.putObject("if").putArray("required").add(OF);
    gate.putObject("then").put("minProperties", 2).put("maxProperties", 2);
    gate.putObject("else").put("minProperties", 1).put("maxProperties", 1);
    return gate;
  }
}
