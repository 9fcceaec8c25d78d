package dev.faultline.scenario;

import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.MetricThresholdAlias;
import dev.faultline.metrics.MetricThresholdAlias.SubjectKey;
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
 * Codec for a gate in the spelling of a {@link MetricThresholdAlias}: one limit, and the subject's
 * keys.
 */
record MetricThresholdAliasCodec(MetricThresholdAlias alias) implements Codec<MetricThreshold> {
  private record Written(MetricThresholdAlias.Limit figure, MetricLimit limit) {}

  @Override
  public String what() {
    return alias.what();
  }

  @Override
  public MetricThreshold read(Value value) {
    OneOfCodec<Written> limits = limits();
    Keys keys =
        Keys.of(
            value,
            Stream.of(names(true), limits.keys(), names(false)).flatMap(List::stream).toList(),
            this);
    names(true).forEach(key -> keys.require(key, Codecs.TEXT));
    Written limit = limits.readOnly(keys);
    List<String> own = limit.figure().subject().stream().map(SubjectKey::key).toList();
    for (String other : names(false)) {
      if (!own.contains(other) && keys.get(other).isPresent()) {
        throw keys.get(other)
            .orElseThrow()
            .error(
                limit.figure().key()
                    + " is measured for each "
                    + own.getFirst()
                    + ", not for each "
                    + other);
      }
    }
    return new MetricThreshold(
        Optional.of(alias),
        own.stream().flatMap(key -> keys.read(key, Codecs.TEXT).stream()).toList(),
        limit.figure().key(),
        List.of(limit.limit()));
  }

  private OneOfCodec<Written> limits() {
    OneOfCodec<Written> limits = OneOfCodec.of(what());
    for (MetricThresholdAlias.Limit figure : alias.limits()) {
      limits =
          limits.or(
              figure.key(),
              figure.about(),
              written -> written.figure().equals(figure),
              ThresholdCodecs.limit(figure.unit())
                  .as(limit -> new Written(figure, limit), Written::limit));
    }
    return limits;
  }

  private Stream<SubjectKey> subjectKeys() {
    return alias.limits().stream().flatMap(figure -> figure.subject().stream()).distinct();
  }

  private List<String> names(boolean areRequired) {
    return subjectKeys()
        .filter(key -> key.isRequired() == areRequired)
        .map(SubjectKey::key)
        .toList();
  }

  @Override
  public Tree write(MetricThreshold gate) {
    MetricThresholdAlias.Limit figure = alias.limitWithKey(gate.key());
    List<Tree.Entry> entries = new ArrayList<>();
    for (int i = 0; i < gate.subject().size(); i++) {
      entries.add(Tree.entry(figure.subject().get(i).key(), Tree.text(gate.subject().get(i))));
    }
    entries.add(limits().entry(new Written(figure, gate.limits().getFirst())));
    return Tree.mapping(entries);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = limits().properties(schemas);
    subjectKeys()
        .forEach(key -> schemas.addProperty(properties, key.key(), key.about(), Codecs.TEXT));
    return schemas
        .closedObject(properties, names(true))
        .setAll(schemas.exactlyOne(limits().keys()));
  }
}
