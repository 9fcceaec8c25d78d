package dev.faultline.trace;

import dev.faultline.values.NodeId;

/** A {@link Detection} that leaves the fingerprint unchanged, for a protocol with stored runs. */
public record SilentDetection(NodeId suspect) implements Detection, SilentFact {}
