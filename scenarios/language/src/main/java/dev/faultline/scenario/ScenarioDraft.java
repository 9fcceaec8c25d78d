package dev.faultline.scenario;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunSettings.Bounds;
import dev.faultline.values.Sections;
import dev.faultline.values.Semantics;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The builder of a {@link Scenario}, with a field per component; see {@link Scenario#edited}. */
public final class ScenarioDraft {
  public String name;
  public String about;
  public Optional<Recording> recorded;
  public Semantics semantics;
  public long seed;
  public Optional<RandomnessOverrides> randomness;
  public Duration duration;
  public SystemSection system;
  public NetworkSection network;
  public DiskSettings disk;
  public ClockSettings clocks;
  public Optional<WorkloadSettings> workload;
  public Optional<MeasureSection> measure;
  public Optional<Retention> history;
  public List<PlannedOperation> operations;
  public List<Fault> faults;
  public List<Check> checks;
  public Expectation expect;
  public HealingPolicy recovery;
  public Bounds bounds;
  public Optional<FuzzSection> fuzz;
  public Optional<Found> found;

  public Sections extensions;

  ScenarioDraft(Scenario from) {
    name = from.name();
    about = from.about();
    recorded = from.recorded();
    semantics = from.semantics();
    seed = from.seed();
    randomness = from.randomness();
    duration = from.duration();
    system = from.system();
    network = from.network();
    disk = from.disk();
    clocks = from.clocks();
    workload = from.workload();
    measure = from.measure();
    history = from.history();
    operations = from.operations();
    faults = from.faults();
    checks = from.checks();
    expect = from.expect();
    recovery = from.recovery();
    bounds = from.bounds();
    fuzz = from.fuzz();
    found = from.found();
    extensions = from.extensions();
  }

  Scenario scenario() {
    return new Scenario(
        name,
        about,
        recorded,
        semantics,
        seed,
        randomness,
        duration,
        system,
        network,
        disk,
        clocks,
        workload,
        measure,
        history,
        operations,
        faults,
        checks,
        expect,
        recovery,
        bounds,
        fuzz,
        found,
        extensions);
  }
}
