package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Maglev;
import dev.faultline.protocols.hashing.Ring;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;

/** The settings of the hash-based and sticky policies. */
public record HashSettings(
    @About(
            "The ring points (virtual nodes) per unit of a server's weight, for ring and bounded-loads; 1 to 10000.")
        int points,
    @About("The size of maglev's lookup table; a prime, at most 5000011.") int tableSize,
    @About(
            "The load bound of bounded-loads, as a multiple of a server's share of the active requests; 1 to 1000.")
        double balanceFactor,
    @About(
            "How many sessions sticky stores in each balancer, 1 to 1000000; the least recently used is evicted.")
        int sessions) {
  @Defaults
  public static final HashSettings DEFAULT =
      new HashSettings(
          Ring.KETAMA_POINTS,
          Maglev.USUAL_SIZE,
          /* balanceFactor= */ 1.25,
          /* sessions= */ 100_000);

  public HashSettings {
    Require.between("points", points, 1, 10_000);
    Maglev.requireSize("tableSize", tableSize);
    Require.between("balanceFactor", balanceFactor, 1, 1000);
    Require.between("sessions", sessions, 1, 1_000_000);
  }
}
