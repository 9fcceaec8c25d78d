package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * This module sees all protocols. Write the schema anew with {@code -Dgolden.update=true} and read
 * the change.
 */
class CommittedSchemaTest {

  private static final Path COMMITTED = Path.of("../scenario.schema.json");

  private static final String DRAFT_7_KEYWORDS =
      """
      $schema $ref title description default definitions type enum const pattern minimum maximum items minItems
      properties patternProperties additionalProperties propertyNames required dependencies minProperties
      maxProperties if then else allOf anyOf oneOf not
      """;

  @Test
  void isUpToDate() throws IOException {
    String generated = ScenarioSchema.generate(Protocols.installed());
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(COMMITTED, generated);
    }

    assertThat(COMMITTED).content().isEqualTo(generated);
  }

  /** Ajv refuses unknown keywords by default, and Python's {@code re} has no Unicode properties. */
  @Test
  void usesOnlyWhatEveryValidatorKnows() {
    JsonNode schema = JsonMapper.shared().readTree(COMMITTED);

    assertThat(subschemas(schema).flatMap(each -> each.propertyNames().stream()).distinct())
        .isSubsetOf(DRAFT_7_KEYWORDS.strip().split("\\s+"));
    assertThat(subschemas(schema).map(each -> each.path("pattern").asString("")))
        .noneMatch(pattern -> pattern.contains("\\p{"));
  }

  private static Stream<JsonNode> subschemas(JsonNode schema) {
    Stream<JsonNode> inner =
        schema
            .propertyStream()
            .flatMap(keyword ->
                switch (keyword.getKey()) {
                  case "properties",
                      "patternProperties",
                      "definitions",
                      "dependencies",
                      "allOf",
                      "anyOf",
                      "oneOf" ->
                      keyword.getValue().valueStream();
                  case "default", "enum", "const" -> Stream.empty();
                  default -> Stream.of(keyword.getValue());
                });
    return Stream.concat(
        Stream.of(schema),
        inner.filter(JsonNode::isObject).flatMap(CommittedSchemaTest::subschemas));
  }
}
