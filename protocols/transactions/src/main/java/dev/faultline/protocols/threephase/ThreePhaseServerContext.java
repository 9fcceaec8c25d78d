package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.detector.FailureDetector;

/** The components that the roles of one server share. */
record ThreePhaseServerContext(
    Context<ThreePhaseMessage> context,
    ThreePhaseConfig config,
    ThreePhaseRules rules,
    ThreePhaseDurableState log,
    FailureDetector detector,
    PreCommitPhase preCommitPhase) {}
