package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.values.About;
import dev.faultline.values.AcceptedConfigKeys;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Builds the parts of one JSON Schema, draft-07. Each record becomes a definition. */
public final class Schemas {
  private final SortedMap<String, ObjectNode> named = new TreeMap<>();

  /** The record that owns each simple name; a later record of that name gets a qualified one. */
  private final Map<String, Class<?>> bySimpleName = new HashMap<>();

  /** Defines the schema of a record, and returns a reference to it. */
  ObjectNode record(RecordCodec<?> codec) {
    return named(
        name(codec.type()),
        () -> {
          ObjectNode properties = object();
          codec.names().forEach(key -> properties.set(key, property(codec, key)));
          ObjectNode schema =
              closedObject(properties, codec.names().stream().filter(codec::isRequired).toList());
          codec.renamed().addTo(schema);
          addAliases(schema, codec);
          UnsimulatedKeys.addTo(schema, codec.declared());
          return codec.propertyKeys().map(keys -> keys.addTo(schema, this)).orElse(schema);
        });
  }

  private void addAliases(ObjectNode schema, RecordCodec<?> record) {
    for (AcceptedConfigKeys.Spelling spelling : record.declared().aliases()) {
      List<String> steps = record.declared().steps(spelling.setting());
      if (!steps.isEmpty() && spelling.alias().matches("\\w+")) {
        RecordCodec<?> section = record;
        for (String step : steps.subList(0, steps.size() - 1)) {
          section = section.nested(step).orElseThrow();
        }
        ObjectNode values =
            spelling.unit().isEmpty()
                ? section.codec(steps.getLast()).schema(this)
                : types(List.of("number", "string"));
        schema
            .withObjectProperty("properties")
            .set(
                spelling.alias(), described("Another name of " + spelling.setting() + ".", values));
      }
    }
  }

  /** Defines a shared schema under a name, and returns a reference to it. */
  public ObjectNode named(String name, Supplier<ObjectNode> schema) {
    if (!named.containsKey(name)) {
      named.put(name, object());
      named.put(name, schema.get());
    }
    return reference(name);
  }

  private ObjectNode reference(String name) {
    return object().put("$ref", "#/definitions/" + name);
  }

  private String name(Class<?> type) {
    String whole = type.getName().replace('$', '.');
    String simple = whole.substring(type.getPackageName().length() + 1);
    return bySimpleName.computeIfAbsent(simple, name -> type) == type ? simple : whole;
  }

  public ObjectNode definitions() {
    return object().setAll(named);
  }

  public ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  public ObjectNode text(String pattern) {
    return object().put("type", "string").put("pattern", pattern);
  }

  ObjectNode whole(long least, long most) {
    ObjectNode schema = object().put("type", "integer");
    if (least > Integer.MIN_VALUE) {
      schema.put("minimum", least);
    }
    return most < Integer.MAX_VALUE ? schema.put("maximum", most) : schema;
  }

  /** Returns the schema for any value of these JSON types. */
  ObjectNode types(List<String> types) {
    return types.size() == 1
        ? object().put("type", types.getFirst())
        : object().set("type", array(types));
  }

  public ObjectNode words(Collection<String> words) {
    return object().put("type", "string").set("enum", array(words));
  }

  /** Returns the schema for the values that either codec accepts. */
  public ObjectNode anyOf(Codec<?> first, Codec<?> second) {
    return anyOf(List.of(first.schema(this), second.schema(this)));
  }

  public ObjectNode anyOf(List<ObjectNode> schemas) {
    return object().set("anyOf", JsonNodeFactory.instance.arrayNode().addAll(schemas));
  }

  public ObjectNode allOf(List<ObjectNode> schemas) {
    return object().set("allOf", JsonNodeFactory.instance.arrayNode().addAll(schemas));
  }

  /** Returns the constraint that an object has exactly one of these keys. */
  public ObjectNode exactlyOne(Collection<String> keys) {
    ArrayNode options = JsonNodeFactory.instance.arrayNode();
    keys.stream()
        .distinct()
        .forEach(key -> options.add(object().set("required", array(List.of(key)))));
    return object().set("oneOf", options);
  }

  /** Returns the schema for an object with these properties and no others. */
  public ObjectNode closedObject(ObjectNode properties, List<String> required) {
    ObjectNode schema = object().put("type", "object");
    schema.set("properties", properties);
    if (!required.isEmpty()) {
      schema.set("required", array(required));
    }
    return schema.put("additionalProperties", false);
  }

  /** Adds a description to a schema; draft-07 requires a wrapper if the schema is a reference. */
  public ObjectNode described(String about, ObjectNode schema) {
    ObjectNode described = object().put("description", about);
    return described.setAll(schema.has("$ref") ? allOf(List.of(schema)) : schema);
  }

  /** Adds a key to the properties of an object, with a description and the schema of a codec. */
  public void addProperty(ObjectNode properties, String key, String about, Codec<?> codec) {
    properties.set(key, described(about, codec.schema(this)));
  }

  /** Returns the schema for a mapping with any keys, whose values have the given schema. */
  public ObjectNode mapOf(ObjectNode values) {
    return object().put("type", "object").set("additionalProperties", values);
  }

  private static ArrayNode array(Collection<String> words) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    words.forEach(array::add);
    return array;
  }

  private ObjectNode property(RecordCodec<?> record, String key) {
    ObjectNode schema = record.codec(key).schema(this);
    About about = record.declaration(key).getAnnotation(About.class);
    ObjectNode described = about == null ? schema : described(about.value(), schema);
    record
        .defaultOf(key)
        .flatMap(Schemas::scalar)
        .ifPresent(usual -> described.set("default", usual));
    return described;
  }

  private static Optional<JsonNode> scalar(Tree tree) {
    if (!(tree instanceof Scalar scalar)) {
      return Optional.empty();
    }
    JsonNodeFactory json = JsonNodeFactory.instance;
    return Optional.of(
        switch (scalar.kind()) {
          case TEXT -> json.stringNode(scalar.text());
          case NUMBER -> json.numberNode(new BigDecimal(scalar.text()));
          case BOOLEAN -> json.booleanNode(Boolean.parseBoolean(scalar.text()));
          case NOTHING -> json.nullNode();
        });
  }
}
