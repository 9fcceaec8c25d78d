package dev.faultline.scenario.file;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.values.Sections;
import java.util.List;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The JSON Schema (draft-07) of the scenario language. */
public final class ScenarioSchema {
  private ScenarioSchema() {}

  /** Returns the schema as JSON, including the configuration of each of these protocols. */
  public static String generate(Protocols protocols) {
    Schemas schemas = new Schemas();
    ScenarioGrammar grammar = ScenarioGrammar.any(protocols);
    ObjectNode scenario =
        grammar
            .scenario(ScenarioGrammar.CHECK_NAME, Sections.NONE)
            .leftOut("name")
            .leftOut("checks")
            .schema(schemas);
    ObjectNode schema =
        schemas
            .object()
            .put("$schema", "http://json-schema.org/draft-07/schema#")
            .put("title", "A Faultline scenario");
    // Draft-07 ignores the siblings of $ref, so the reference is wrapped in allOf.
    schema.setAll(schemas.allOf(List.of(scenario)));
    ObjectNode topLevel =
        schemas.definitions().withObjectProperty("Scenario").withObjectProperty("properties");
    grammar.language().addSectionsTo(topLevel, schemas, grammar.codecs());
    ObjectNode definitions = schemas.definitions();
    // Keys that begin with x- hold YAML anchors, and the loader ignores them.
    definitions
        .withObjectProperty("Scenario")
        .withObjectProperty("patternProperties")
        .putObject("^x-");
    schema.set("definitions", definitions);
    return JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build()
            .writeValueAsString(schema)
        + "\n";
  }
}
