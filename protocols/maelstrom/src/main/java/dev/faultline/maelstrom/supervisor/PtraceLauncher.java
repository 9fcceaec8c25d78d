package dev.faultline.maelstrom.supervisor;

import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.NodeProcess;
import dev.faultline.maelstrom.process.ProcessLauncher;

/** Runs programs as traced child processes of this JVM. */
public final class PtraceLauncher implements ProcessLauncher {
  @Override
  public void check(LaunchSpec spec) {
    String system = System.getProperty("os.name");
    String architecture = System.getProperty("os.arch");
    if (!system.equals("Linux") || !architecture.equals("amd64")) {
      throw new IllegalArgumentException(
          "Maelstrom nodes need Linux on x86-64, and this is %s on %s; use a virtual machine"
              .formatted(system, architecture));
    }
    try (SupervisedProcess process = new SupervisedProcess(spec)) {
      process.load();
    }
  }

  @Override
  public NodeProcess launch(LaunchSpec spec) {
    return new SupervisedProcess(spec);
  }
}
