package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.timedlock.TimedLockDeployment.Keeping;

/** Redlock under its name. */
public final class RedlockProtocol extends TimedLockProtocol {
  public RedlockProtocol() {
    super(
        ProtocolSpec.named(
            "redlock",
            "Redlock as Redis's documentation gives it: a key that expires at a majority of independent servers, without fencing; safe only while holders are prompt."),
        Keeping.MEMORIES,
        5,
        TimedLockFlaw.L02,
        TimedLockFlaw.L05,
        TimedLockFlaw.L21);
  }
}
