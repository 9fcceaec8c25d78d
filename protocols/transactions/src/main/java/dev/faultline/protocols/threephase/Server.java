package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.detector.FailureDetector;

/** The components that the roles of one server share. */
record Server(
    Context<ThreePhaseMessage> context,
    ThreePhaseConfig config,
    ThreePhaseRules rules,
    ServerLog log,
    FailureDetector detector,
    SecondPhase secondPhase) {}
