package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.timedlock.TimedLockDeployment.LockStorage;
import dev.faultline.simulation.loading.BuiltInProtocol;

/** The protocol {@code redlock}: expiring keys on a majority of independent servers. */
@BuiltInProtocol("redlock")
public final class RedlockProtocol extends TimedLockProtocol {
  public RedlockProtocol() {
    super(
        ProtocolSpec.named(
            "redlock",
            "Redlock as described in Redis's documentation: an expiring key on a majority of independent servers, without fencing; safe only while pauses and delays are short."),
        LockStorage.MEMORY,
        5,
        TimedLockFlaw.L02,
        TimedLockFlaw.L05,
        TimedLockFlaw.L21);
  }
}
