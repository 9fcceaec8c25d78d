package dev.faultline.protocols.balancer;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;

/** From which length of its queue a server rejects requests. Critical ones may fill all of it. */
public record Shedding(
    @About("A background request is rejected where so many requests wait.") Capacity background,
    @About("A request or lookup is rejected where so many wait; not fewer than for background.")
        Capacity normal) {

  @Defaults
  public static final Shedding DEFAULT = new Shedding(new Capacity(0), Capacity.UNLIMITED);

  public Shedding {
    if (normal.most() < background.most()) {
      throw new IllegalArgumentException(
          "normal: expected at least the " + background + " of background, got " + normal);
    }
  }

  boolean letsWait(Priority priority, int waiting) {
    return switch (priority) {
      case CRITICAL -> true;
      case NORMAL -> waiting < normal.most();
      case BACKGROUND -> waiting < background.most();
    };
  }
}
