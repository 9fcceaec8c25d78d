package dev.faultline.maelstrom.services;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The service {@code lin-tso}, which counts from 0. */
final class TimestampOracle implements BuiltInService {
  private long next;

  @Override
  public Optional<ObjectNode> handle(String sender, JsonNode request, RandomGenerator random) {
    return ReplySchema.hasType(request, "ts")
        ? Optional.of(Json.body("ts_ok").put("ts", next++))
        : Optional.empty();
  }
}
