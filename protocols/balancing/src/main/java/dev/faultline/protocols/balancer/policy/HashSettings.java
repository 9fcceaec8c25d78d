package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Maglev;
import dev.faultline.protocols.hashing.Ring;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import org.apiguardian.api.API;

/** The settings of the policies that go by keys. */
@API(status = API.Status.STABLE)
public record HashSettings(
    @About(
            "How many points a server has for each unit of its weight, under ring and bounded-loads; 1 to 10000.")
        int points,
    @About("How many slots the table of maglev has; a prime, at most 5000011.") int tableSize,
    @About(
            "How many times its share of the active requests bounded-loads lets a server have; 1 to 1000.")
        double balanceFactor,
    @About(
            "How many sessions sticky remembers in each balancer, 1 to 1000000; the one unused for longest is forgotten.")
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
