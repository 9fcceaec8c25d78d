package dev.faultline.simulation;

import org.apiguardian.api.API;

/**
 * A known bug from a publication that can be injected into the correct protocol.
 *
 * @param id what {@code system.flaw} names: {@code R01}
 * @param about what the bug does, in one sentence
 * @param source where it was published
 */
@API(status = API.Status.STABLE)
public record Flaw(String id, String about, String source) {}
