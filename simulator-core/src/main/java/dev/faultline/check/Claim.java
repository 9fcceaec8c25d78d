package dev.faultline.check;

import org.apiguardian.api.API;

/**
 * What a fact says about something, as far as a rule compares it. A story of a violation gathers
 * the facts about one subject and shows in which value they differ.
 *
 * @param subject what it is about: {@code "entry 15"}, {@code "k1"}, {@code "term 4"}
 * @param value what the fact says of it: {@code "term 1"}, {@code "c4-1"}, {@code "n2"}
 */
@API(status = API.Status.STABLE)
public record Claim(String subject, String value) {}
