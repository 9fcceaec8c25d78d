package dev.faultline.protocols.balancer;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;

/** Load shedding: the queue lengths at which a server rejects non-critical requests. */
public record Shedding(
    @About("The queue length at which background requests are rejected.") Capacity background,
    @About(
            "The queue length at which requests and lookups are rejected; at least that of background.")
        Capacity normal) {

  @Defaults
  public static final Shedding DEFAULT = new Shedding(new Capacity(0), Capacity.UNLIMITED);

  public Shedding {
    if (normal.most() < background.most()) {
      throw new IllegalArgumentException(
          "normal: expected at least the limit of 'background' ("
              + background
              + "), got "
              + normal);
    }
  }

  boolean mayQueue(Priority priority, int waiting) {
    return switch (priority) {
      case CRITICAL -> true;
      case NORMAL -> waiting < normal.most();
      case BACKGROUND -> waiting < background.most();
    };
  }
}
