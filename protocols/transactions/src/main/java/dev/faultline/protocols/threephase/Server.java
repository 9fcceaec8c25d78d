package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.detector.FailureDetector;

/**
 * What the parts of a server share.
 *
 * @param detector tells who is up
 * @param secondPhase of all transactions that this server takes through it
 */
record Server(
    Context<ThreePhaseMessage> context,
    ThreePhaseConfig config,
    ThreePhaseRules rules,
    ServerLog log,
    FailureDetector detector,
    SecondPhase secondPhase) {}
