package dev.faultline.scenario.form;

import com.github.victools.jsonschema.generator.CustomDefinition.AttributeInclusion;
import com.github.victools.jsonschema.generator.CustomPropertyDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaBuilder;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.values.About;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the parts of one JSON Schema, draft-07. Records become definitions: a generator reads
 * their components and descriptions, and the record's codec supplies the schema of each component.
 */
public final class Schemas {
  private final JsonMapper json = JsonMapper.shared();
  private final SchemaBuilder records;
  private final Map<Class<?>, RecordForm<?>> forms = new HashMap<>();
  private final SortedMap<String, ObjectNode> named = new TreeMap<>();

  /** The record that owns each simple name; a later record of that name gets a qualified one. */
  private final Map<String, Class<?>> bySimpleName = new HashMap<>();

  public Schemas() {
    SchemaGeneratorConfigBuilder config =
        new SchemaGeneratorConfigBuilder(json, SchemaVersion.DRAFT_7, OptionPreset.PLAIN_JSON)
            .with(
                Option.FORBIDDEN_ADDITIONAL_PROPERTIES_BY_DEFAULT,
                Option.DEFINITIONS_FOR_ALL_OBJECTS)
            .without(Option.FLATTENED_OPTIONALS);
    config
        .forTypesInGeneral()
        .withPropertySorter((unusedOne, unusedOther) -> 0)
        .withDefinitionNamingStrategy((key, context) -> name(key.getType().getErasedType()));
    config
        .forFields()
        .withCustomDefinitionProvider((field, context) -> component(field))
        .withPropertyNameOverrideResolver(this::key)
        .withRequiredCheck(field -> form(field).isRequired(key(field)));
    records = new SchemaGenerator(config.build()).buildMultipleSchemaDefinitions();
  }

  /** Defines the schema of a record, and returns a reference to it. */
  ObjectNode record(RecordForm<?> form) {
    if (forms.putIfAbsent(form.type(), form) == null) {
      records.createSchemaReference(form.type());
    }
    return reference(name(form.type()));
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
    ObjectNode definitions = object();
    SortedMap<String, JsonNode> sorted = new TreeMap<>(named);
    records
        .collectDefinitions("definitions")
        .properties()
        .forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
    sorted.forEach(definitions::set);
    forms.forEach((type, form) -> form.renamed().addTo(definitions.withObjectProperty(name(type))));
    return definitions;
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
  public ObjectNode anyOf(Form<?> first, Form<?> second) {
    return anyOf(List.of(first.schema(this), second.schema(this)));
  }

  public ObjectNode anyOf(List<ObjectNode> schemas) {
    return object().set("anyOf", json.createArrayNode().addAll(schemas));
  }

  public ObjectNode allOf(List<ObjectNode> schemas) {
    return object().set("allOf", json.createArrayNode().addAll(schemas));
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
  public void addProperty(ObjectNode properties, String key, String about, Form<?> form) {
    properties.set(key, described(about, form.schema(this)));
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

  private CustomPropertyDefinition component(FieldScope field) {
    RecordForm<?> record = form(field);
    String key = key(field);
    ObjectNode schema = record.form(key).schema(this);
    About about = field.getAnnotation(About.class);
    ObjectNode described = about == null ? schema : described(about.value(), schema);
    record
        .defaultOf(key)
        .flatMap(Schemas::scalar)
        .ifPresent(usual -> described.set("default", usual));
    return new CustomPropertyDefinition(described, AttributeInclusion.NO);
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

  private String key(FieldScope field) {
    return Arrays.stream(field.getDeclaringType().getErasedType().getRecordComponents())
        .filter(component -> component.getName().equals(field.getDeclaredName()))
        .map(form(field)::key)
        .findFirst()
        .orElseThrow();
  }

  private RecordForm<?> form(FieldScope field) {
    return Objects.requireNonNull(forms.get(field.getDeclaringType().getErasedType()));
  }
}
