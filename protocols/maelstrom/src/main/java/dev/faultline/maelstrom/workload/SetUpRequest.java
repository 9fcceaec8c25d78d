package dev.faultline.maelstrom.workload;

import dev.faultline.maelstrom.message.ReplySchema;
import tools.jackson.databind.node.ObjectNode;

/** A request that a node receives after {@code init} and before any operation. */
public record SetUpRequest(ObjectNode body, ReplySchema reply) {}
