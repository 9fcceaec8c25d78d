package dev.faultline.explore.search;

/**
 * An edge between two global states.
 *
 * @param isDuplicate whether the message that it delivers stays in flight
 */
record Move(Transition transition, boolean isDuplicate) {}
