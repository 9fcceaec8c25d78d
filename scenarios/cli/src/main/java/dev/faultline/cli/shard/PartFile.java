package dev.faultline.cli.shard;

import dev.faultline.cli.record.WholeFile;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Reads and writes a {@link Part}. The JSON mirrors the records, so only the version that wrote a
 * part can read more of it than {@code plan.version}.
 */
final class PartFile {
  static final String NAME = "part.json";

  private static final int MAX_MEBIBYTES = 64;

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .addModule(
              new SimpleModule()
                  .addSerializer(NodeId.class, ToStringSerializer.instance)
                  .addDeserializer(NodeId.class, new NodeIdDeserializer()))
          .build();

  private static final class NodeIdDeserializer extends ValueDeserializer<NodeId> {
    @Override
    public NodeId deserialize(JsonParser parser, DeserializationContext context) {
      return NodeId.of(parser.getString());
    }
  }

  private PartFile() {}

  static void write(Path folder, Part part) throws IOException {
    WholeFile.write(folder.resolve(NAME), JSON.writeValueAsString(part) + "\n");
  }

  /** Reads a part; throws {@link ScenarioException} if it is damaged or of another version. */
  static Part read(Path file, String version) throws IOException {
    if (Files.size(file) > (long) MAX_MEBIBYTES << 20) {
      throw new ScenarioException(file + ": expected a part of at most " + MAX_MEBIBYTES + " MiB");
    }
    try {
      JsonNode tree = JSON.readTree(Files.readAllBytes(file));
      JsonNode written = tree.at("/plan/version");
      if (!written.isString()) {
        throw new ScenarioException(file + ": expected a part that --shard wrote");
      }
      if (!written.asString().equals(version)) {
        throw new ScenarioException(
            file + ": expected a part of Faultline " + version + ", got " + written.asString());
      }
      return JSON.treeToValue(tree, Part.class);
    } catch (JacksonException e) {
      String reason =
          e.getCause() instanceof IllegalArgumentException invalid
              ? invalid.getMessage()
              : "it is truncated, or not the JSON that a shard writes";
      throw damaged(file, String.valueOf(reason));
    }
  }

  static ScenarioException damaged(Path file, String reason) {
    return new ScenarioException(file + ": the part is damaged: " + reason);
  }
}
