package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.timedlock.TimedLockDeployment.Keeping;

/** A lock in a file, under its name. */
public final class FileLockProtocol extends TimedLockProtocol {
  public FileLockProtocol() {
    super(
        ProtocolSpec.named(
            "file-lock",
            "A lock as a file on a shared server, with its owner and the time in it, without fencing; safe only while holders are prompt and clocks do not jump."),
        Keeping.FILES,
        1,
        TimedLockFlaw.L05,
        TimedLockFlaw.L20);
  }
}
