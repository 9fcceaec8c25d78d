package dev.faultline.program.system;

import dev.faultline.node.ThreadConfinementGuard;
import dev.faultline.program.config.ProcessSpecBuilder;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.program.launcher.LockstepNotice;
import dev.faultline.program.launcher.ProcessHost;
import dev.faultline.program.launcher.RemoteProcessHost;
import dev.faultline.program.wire.WireEncoder;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuardedProtocol;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.simulation.Upgradable;
import dev.faultline.simulation.capability.CodeProfiler;
import dev.faultline.trace.CodeProfile;
import java.util.List;
import java.util.Optional;

/**
 * What a worker needs to simulate the fault phase of a run. It has no checks or observers, because
 * they schedule nothing in that phase.
 *
 * @param settings without the upgrade, which is no plain data
 */
public record RunPlan(
    ProcessSpecBuilder specs,
    boolean hasAsyncClients,
    Optional<ProgramConfig> upgrade,
    RunSettings settings,
    boolean keepGoing,
    boolean isProfiling) {
  /** Returns the plan of a run for the wire; empty if a worker cannot simulate it. */
  static Optional<String> encode(
      ProcessSpecBuilder specs, boolean hasAsyncClients, RunSettings settings, Options options) {
    if (RemoteProcessHost.NEEDS_LOCKSTEP || options.choices().isPresent()) {
      return Optional.empty();
    }
    RunPlan plan =
        new RunPlan(
            specs,
            hasAsyncClients,
            settings.upgrade().flatMap(after -> after.capability(ProgramConfig.class)),
            settings.withoutUpgrade(),
            options.keepGoing(),
            options.observers().stream().anyMatch(CodeProfiler.class::isInstance));
    try {
      return Optional.of(WireEncoder.toText(plan));
    } catch (IllegalArgumentException noPlainData) {
      LockstepNotice.print(
          "their scenario cannot be sent to a worker JVM",
          String.valueOf(noPlainData.getMessage()));
      return Optional.empty();
    }
  }

  /** Starts the run, with the services of this class loader. */
  public Simulation start(ClassLoader loader, ProcessHost host) {
    ProgramProtocol plain =
        new ProgramProtocol(loader, specs.classPath(), Optional.of(host), Optional.empty());
    Protocol<ProgramConfig> protocol =
        GuardedProtocol.of(
            hasAsyncClients ? plain.withAsyncClients(() -> OperationLabeler.NONE) : plain,
            type -> ThreadConfinementGuard.NONE);
    Deployment<?> before = protocol.deploy(specs.config(), specs.servers(), Optional.empty());
    Optional<Deployment<?>> after =
        upgrade.map(config -> protocol.deploy(config, specs.servers(), Optional.empty()));
    Options options =
        Options.DEFAULT.checking(Optional.of(List.of()), List.of()).keepGoing(keepGoing);
    return new Simulation(
        after.<Deployment<?>>map(upgraded -> Upgradable.of(before, upgraded)).orElse(before),
        after.map(settings::withUpgrade).orElse(settings),
        isProfiling ? options.observing(new CodeProfiler(CodeProfile.empty())) : options);
  }
}
