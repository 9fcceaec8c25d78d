package dev.faultline.scenario.file;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.service.CustomService;
import dev.faultline.service.Service;
import dev.faultline.values.RecordShape;
import dev.faultline.workload.PlannedOperation;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for an operation: {@code { at: 2.1s, client: c3, put: { key: k1, value: v17 } }}. */
final class OperationCodec implements Codec<PlannedOperation> {
  private final VirtualTimeCodec when;
  private final Codecs codecs;
  private final OneOfCodec<Record> kinds;
  private final List<String> known;

  OperationCodec(List<Service> services, VirtualTimeCodec when, Codecs codecs) {
    this.when = when;
    this.codecs = codecs;
    this.kinds = kinds(services, codecs);
    this.known = Stream.concat(Stream.of("at", "client"), kinds.keys().stream()).toList();
  }

  private static OneOfCodec<Record> kinds(List<Service> services, Codecs codecs) {
    OneOfCodec<Record> kinds = OneOfCodec.of("an operation");
    for (Service service : services) {
      for (Service.Kind kind : service.kinds()) {
        kinds =
            service instanceof CustomService
                ? CustomOperationSyntax.add(kind, kinds, codecs)
                : with(kind.name(), kind.about(), kind.type(), kinds, codecs);
      }
    }
    return kinds;
  }

  private static <R extends Record> OneOfCodec<Record> with(
      String name, String about, Class<R> type, OneOfCodec<Record> kinds, Codecs codecs) {
    RecordCodec<R> codec = codecs.record(type);
    for (RecordComponent component : RecordShape.of(type).components()) {
      if (component.getType() == List.class) {
        // A list may be omitted; the record's constructor rejects an empty one if necessary.
        codec = codec.orElse(RecordShape.key(component), List.of());
      }
    }
    return kinds.or(name, about, type, codec);
  }

  @Override
  public String what() {
    return "an operation such as { at: 2s, client: c1, " + kinds.keys().getFirst() + ": { … } }";
  }

  @Override
  public PlannedOperation read(Value value) {
    Keys keys = Keys.of(value, known, this);
    return new PlannedOperation(
        keys.require("at", when), keys.require("client", codecs.client()), kinds.readOnly(keys));
  }

  @Override
  public Tree write(PlannedOperation value) {
    return Tree.mapping(
        List.of(
            Tree.entry("at", when.write(value.at())),
            Tree.entry("client", codecs.client().write(value.client())),
            kinds.entry(value.operation())));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    schemas.addProperty(
        properties,
        "at",
        "The scheduled time of the operation; it starts later if its client is busy.",
        when);
    schemas.addProperty(
        properties, "client", "The client that performs the operation.", codecs.client());
    properties.setAll(kinds.properties(schemas));
    // Any other key is the name of a custom operation.
    return schemas
        .closedObject(properties, List.of("at", "client"))
        .put("minProperties", 3)
        .put("maxProperties", 3)
        .set("additionalProperties", CustomOperationSyntax.schema(codecs, schemas));
  }
}
