package dev.faultline.maelstrom.workload.counter;

import dev.faultline.values.NodeId;

/** The result of a read. */
public record Count(NodeId node, long value) {}
