package dev.faultline.histories.model;

/** A request to one of several independent objects, for {@link PerKeyChecker}. */
public record Keyed(Object key, Record request) {}
