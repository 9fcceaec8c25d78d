package dev.faultline.protocols.balancer;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;

/** How large messages are on links that have a bandwidth. */
public record Sizes(
    @About("Bytes of a request, 0 to 1000000000.") int request,
    @About("Bytes of the answer to one that was served, 0 to 1000000000.") int answer) {

  private static final int MOST = 1_000_000_000;

  static final Sizes NONE = new Sizes(0, 0);

  @Defaults public static final Sizes DEFAULT = new Sizes(1000, 10_000);

  public Sizes {
    Require.between("request", request, 0, MOST);
    Require.between("answer", answer, 0, MOST);
  }
}
