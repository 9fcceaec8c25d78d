package dev.faultline.explore.model;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Facts that one node reported in a row. */
public record FactBatch(NodeId node, List<Fact> facts) {}
