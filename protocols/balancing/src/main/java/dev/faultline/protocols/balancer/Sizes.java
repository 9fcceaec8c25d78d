package dev.faultline.protocols.balancer;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;

/** The message sizes, which matter on links with limited bandwidth. */
public record Sizes(
    @About("The size of a request in bytes, 0 to 1000000000.") int request,
    @About("The size of a successful response in bytes, 0 to 1000000000.") int answer) {

  private static final int MAX_BYTES = 1_000_000_000;

  static final Sizes NONE = new Sizes(0, 0);

  @Defaults public static final Sizes DEFAULT = new Sizes(1000, 10_000);

  public Sizes {
    Require.between("request", request, 0, MAX_BYTES);
    Require.between("answer", answer, 0, MAX_BYTES);
  }
}
