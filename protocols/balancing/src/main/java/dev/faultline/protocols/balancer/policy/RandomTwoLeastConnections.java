package dev.faultline.protocols.balancer.policy;

/**
 * nginx's {@code random two least_conn}: draws two distinct servers by weight, and picks the one
 * with fewer active requests per weight. {@link PowerOfDChoices} may draw one server twice, which
 * matters if there are few.
 */
final class RandomTwoLeastConnections implements Policy {
  /** After this many draws of the same server, nginx falls back to round robin. */
  private static final int MAX_REDRAWS = 20;

  private final Policy draw = new WeightedRandom();
  private final Policy fallback = new SmoothWeightedRoundRobin(Host::weight);

  @Override
  public Host pick(Pick pick) {
    Host first = draw.pick(pick);
    for (int redraws = 0; redraws <= MAX_REDRAWS && pick.hosts().size() > 1; redraws++) {
      Host second = draw.pick(pick);
      if (!second.equals(first)) {
        return isBusier(second, first) ? first : second;
      }
    }
    return fallback.pick(pick);
  }

  private static boolean isBusier(Host one, Host other) {
    return (long) one.active() * other.weight() > (long) other.active() * one.weight();
  }
}
