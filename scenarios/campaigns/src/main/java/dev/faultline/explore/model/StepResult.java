package dev.faultline.explore.model;

import dev.faultline.trace.Fact;
import java.util.List;

/**
 * What a step of a node did.
 *
 * @param choices the results of the draws that a chooser decided
 * @param hasFixedDraws whether it made other draws
 * @param hasThrown whether the handler threw, after which the node must not be used
 */
public record StepResult(
    List<SentMessage> sent,
    List<Fact> facts,
    List<Integer> choices,
    boolean hasFixedDraws,
    boolean hasThrown) {}
