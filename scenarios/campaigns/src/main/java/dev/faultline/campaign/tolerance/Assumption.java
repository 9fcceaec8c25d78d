package dev.faultline.campaign.tolerance;

import java.util.Optional;

/**
 * One assumption of a protocol's fault budget, such as how many servers may crash, with a test
 * condition on each side of its limit.
 *
 * @param name what goes wrong, as shown to users
 * @param inside the worst tolerated condition; empty if none is tolerated
 * @param beyond the mildest condition that is not tolerated; empty if all are
 */
public record Assumption(String name, Optional<Condition> inside, Optional<Condition> beyond) {}
