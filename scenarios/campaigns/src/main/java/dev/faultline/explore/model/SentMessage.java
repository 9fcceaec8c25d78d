package dev.faultline.explore.model;

import dev.faultline.values.NodeId;

/** A message in flight. */
public record SentMessage(NodeId from, NodeId to, Object content) {}
