package dev.faultline.check;

/**
 * An assertion: what one fact says about one thing, for example that log entry 15 has term 1. The
 * explanation of a violation collects the facts about the same thing and shows where they disagree.
 *
 * @param subject the thing: {@code "entry 15"}, {@code "k1"}, {@code "term 4"}
 * @param value what the fact says about it: {@code "term 1"}, {@code "c4-1"}, {@code "n2"}
 */
public record FactAssertion(String subject, String value) {}
