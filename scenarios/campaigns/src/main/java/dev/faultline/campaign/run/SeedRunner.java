package dev.faultline.campaign.run;

import dev.faultline.check.FactObserver;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.capability.CodeProfiler;
import java.util.ArrayList;
import java.util.List;

/** Runs single scenarios. It is stateless and thread-safe. */
public final class SeedRunner {
  private final Protocols protocols;
  private final SimulationStartListener listener;

  public SeedRunner(Protocols protocols) {
    this(protocols, SimulationStartListener.NONE);
  }

  private SeedRunner(Protocols protocols, SimulationStartListener listener) {
    this.protocols = protocols;
    this.listener = listener;
  }

  /** Returns a copy that reports each run to this listener, such as a watchdog, and to no other. */
  public SeedRunner withListener(SimulationStartListener other) {
    return new SeedRunner(protocols, other);
  }

  /** Returns a copy that reports each run to this listener too. */
  public SeedRunner withAddedListener(SimulationStartListener other) {
    return new SeedRunner(
        protocols,
        (scenario, simulation) -> {
          listener.onProgress(scenario, simulation);
          other.onProgress(scenario, simulation);
        });
  }

  public Protocols protocols() {
    return protocols;
  }

  /** Runs a scenario to its end, and passes every fact to the given observers too. */
  public SeedRun run(Scenario scenario, FactObserver... observers) {
    return run(scenario, Options.DEFAULT, observers);
  }

  /** Like {@link #run(Scenario, FactObserver...)}, with options such as a tape. */
  public SeedRun run(Scenario scenario, Options options, FactObserver... observers) {
    SimulationFactory setup = new SimulationFactory(scenario, protocols, listener);
    FactCounts census = new FactCounts(setup.prepared().deployment().sometimes());
    List<FactObserver> all = new ArrayList<>(List.of(observers));
    all.addFirst(census);
    if (scenario.system().hasExternalProcesses()) {
      all.add(new CodeProfiler(census.code()));
    }
    return new SeedRun(scenario, setup.start(options, all).run(), census);
  }
}
