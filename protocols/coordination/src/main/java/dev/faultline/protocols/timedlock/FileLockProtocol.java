package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.timedlock.TimedLockDeployment.Keeping;
import java.util.List;

/** A lock in a file, under its name. */
public final class FileLockProtocol extends TimedLockProtocol {
  public FileLockProtocol() {
    super(Keeping.FILES, 1, List.of(TimedLockFlaw.L05, TimedLockFlaw.L20));
  }

  @Override
  public String name() {
    return "file-lock";
  }

  @Override
  public String about() {
    return "A lock as a file on a shared server, with its owner and the time in it, without fencing; safe only while holders are prompt and clocks do not jump.";
  }
}
