package dev.faultline.histories.model;

/** The result of an operation that returns nothing, such as an add, an enqueue or an acquire. */
public record Done() {}
