package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.timedlock.TimedLockDeployment.LockStorage;
import dev.faultline.simulation.loading.BuiltInProtocol;

/** The protocol {@code file-lock}: a lock file on a shared server. */
@BuiltInProtocol("file-lock")
public final class FileLockProtocol extends TimedLockProtocol {
  public FileLockProtocol() {
    super(
        ProtocolSpec.named(
            "file-lock",
            "A lock file on a shared server that contains the owner and a timestamp, without fencing; safe only while pauses and delays are short and clocks do not jump."),
        LockStorage.FILES,
        1,
        TimedLockFlaw.L05,
        TimedLockFlaw.L20);
  }
}
