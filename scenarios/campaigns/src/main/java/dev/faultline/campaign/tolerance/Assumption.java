package dev.faultline.campaign.tolerance;

import java.util.Optional;

/**
 * One assumption of a fault budget.
 *
 * @param name what goes wrong, for people
 * @param inside the worst that is tolerated; empty when nothing of it is
 * @param beyond the least that is not; empty when any of it is tolerated
 */
public record Assumption(String name, Optional<Condition> inside, Optional<Condition> beyond) {}
