package dev.faultline.maelstrom.workload;

import dev.faultline.values.NodeId;

/** The result of an update whose reply has no fields. */
public record Acknowledged(NodeId node) {}
