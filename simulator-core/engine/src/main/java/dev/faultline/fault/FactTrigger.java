package dev.faultline.fault;

/**
 * A trigger that occurs when a node reports a fact.
 *
 * @param name the simple name of the fact's class: {@code BecameLeader}
 */
public record FactTrigger(String name) implements EventTrigger {}
