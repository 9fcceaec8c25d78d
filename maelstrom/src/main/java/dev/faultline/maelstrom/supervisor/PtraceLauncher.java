package dev.faultline.maelstrom.supervisor;

import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.NodeProcess;
import dev.faultline.maelstrom.process.ProcessLauncher;

/** Runs programs as traced child processes of this JVM. */
public final class PtraceLauncher implements ProcessLauncher {
  @Override
  public NodeProcess launch(LaunchSpec spec) {
    throw new UnsupportedOperationException("the supervisor cannot start " + spec.command());
  }
}
