package dev.faultline.protocols.balancer;

import dev.faultline.values.NodeId;

/** Identifies a call uniquely at its receiver. */
record CallId(NodeId sender, int session, long sequence) {}
