package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/** The schema of the built-in protocols. {@code LibraryTest} loads the same files. */
class LibrarySchemaTest {
  /** The committed schema. {@code CommittedSchemaTest} keeps it up to date. */
  private static final Path COMMITTED = Path.of("../scenario.schema.json");

  private static Schema committed;

  @BeforeAll
  static void readCommittedSchema() throws IOException {
    committed =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
            .getSchema(Files.readString(COMMITTED), InputFormat.JSON);
  }

  static List<Path> library() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../library"))) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("library")
  void theLibraryIsValidAndNamesTheSchema(Path file) throws IOException {
    String text = Files.readString(file);
    assertThat(committed.validate(text, InputFormat.YAML)).isEmpty();
    Path named = Path.of(text.lines().findFirst().orElseThrow().replaceFirst(".*[$]schema=", ""));
    assertThat(file.resolveSibling(named).normalize()).isEqualTo(COMMITTED);
  }

  /** Two protocols may each have a record of that name among their settings. */
  @Test
  void recordsOfTheSameNameAreToldApart() {
    Schemas schemas = new Schemas();
    Codecs codecs = new Codecs(Path.of(""), new ScenarioNodes(List.of(), List.of()));
    String one = reference(codecs.record(dev.faultline.protocols.paxos.Ballot.class), schemas);
    String other =
        reference(codecs.record(dev.faultline.protocols.multipaxos.Ballot.class), schemas);

    ObjectNode definitions = schemas.definitions();
    assertThat(definitions.get(one).get("properties").has("proposer")).isTrue();
    assertThat(definitions.get(other).get("properties").has("server")).isTrue();
  }

  private static String reference(Codec<?> codec, Schemas schemas) {
    return codec.schema(schemas).get("$ref").asString().replace("#/definitions/", "");
  }
}
