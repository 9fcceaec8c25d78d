package dev.faultline.protocols.balancer;

import dev.faultline.values.NodeId;

/** Names a call among all that its receiver gets. */
record CallId(NodeId sender, int session, long sequence) {}
