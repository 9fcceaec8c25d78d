package dev.faultline.check;

import org.apiguardian.api.API;

/**
 * The value that a fact asserts for a subject. The explanation of a violation collects the facts
 * about one subject and shows where their values differ.
 *
 * @param subject what it is about: {@code "entry 15"}, {@code "k1"}, {@code "term 4"}
 * @param value what the fact says of it: {@code "term 1"}, {@code "c4-1"}, {@code "n2"}
 */
@API(status = API.Status.STABLE)
public record Claim(String subject, String value) {}
