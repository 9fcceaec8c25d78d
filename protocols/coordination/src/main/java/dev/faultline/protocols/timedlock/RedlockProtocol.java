package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.timedlock.TimedLockDeployment.Keeping;
import java.util.List;

/** Redlock under its name. */
public final class RedlockProtocol extends TimedLockProtocol {
  public RedlockProtocol() {
    super(Keeping.MEMORIES, 5, List.of(TimedLockFlaw.L02, TimedLockFlaw.L05, TimedLockFlaw.L21));
  }

  @Override
  public String name() {
    return "redlock";
  }

  @Override
  public String about() {
    return "Redlock as Redis's documentation gives it: a key that expires at a majority of independent servers, without fencing; safe only while holders are prompt.";
  }
}
