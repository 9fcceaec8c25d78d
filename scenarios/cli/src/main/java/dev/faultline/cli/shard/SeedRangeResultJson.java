package dev.faultline.cli.shard;

import dev.faultline.values.NodeId;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** The JSON of range results. It mirrors the records, so both sides need the same build. */
public final class SeedRangeResultJson {
  public static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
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

  private SeedRangeResultJson() {}
}
