package dev.faultline.campaign.tolerance;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Tests which conditions a protocol tolerates, each under several seeds. */
public final class FaultToleranceTester {
  /** The minimum availability at which clients count as served. */
  private static final String MIN_AVAILABILITY = "50%";

  /** The keys for a service whose operations use up keys, so that nearly each needs its own. */
  private static final String MANY_KEYS = ", keys: { count: 10000 }";

  private final String protocol;
  private final int servers;
  private final List<String> settings;
  private final Protocols protocols;
  private final int seeds;

  /**
   * Creates the fault tolerance tests for a protocol with this number of servers.
   *
   * @param settings scenario overrides that apply to all runs
   * @param seeds the number of seeds per condition, starting at seed 1
   */
  public FaultToleranceTester(
      String protocol, int servers, List<String> settings, Protocols protocols, int seeds) {
    this.protocol = protocol;
    this.servers = servers;
    this.settings = List.copyOf(settings);
    this.protocols = protocols;
    this.seeds = seeds;
  }

  /**
   * The assumptions of the protocol's fault budget.
   *
   * @throws dev.faultline.scenario.ScenarioException when the system cannot be set up
   */
  public List<Assumption> assumptions() {
    Scenario calm = calm();
    Deployment<?> system = calm.prepare(protocols).deployment();
    List<Assumption> all =
        FaultBudgetAssumptions.of(Budgets.of(system), calm.system().nodes(), calm.duration());
    for (ToleranceTestPlugin plugin : PluginLoader.providers(ToleranceTestPlugin.class)) {
      all = plugin.assumptions(all, system);
    }
    return all;
  }

  /**
   * Returns the fault-free scenario to which each condition is applied.
   *
   * @throws dev.faultline.scenario.ScenarioException when the system cannot be set up
   */
  public Scenario calm() {
    return load(List.of());
  }

  /**
   * Returns the diagnostics of reading the settings. The others depend on the faults, which differ
   * in each condition and exceed the budget on purpose.
   */
  public Diagnostics diagnostics() {
    List<Diagnostic> found = new ArrayList<>();
    Scenario calm = load(new ScenarioLoader(protocols).reportingTo(found::add), List.of());
    return ScenarioDiagnostics.redacted(calm, protocols, found);
  }

  /** Runs the protocol under one fault condition, once per seed, and summarizes the results. */
  public Cell run(Condition condition, SimulationStartListener listener) {
    SeedRunner runner = new SeedRunner(protocols).withListener(listener);
    Scenario scenario = scenario(condition);
    List<SeedRun> runs =
        IntStream.rangeClosed(1, seeds)
            .mapToObj(seed -> runner.run(scenario.withSeed(seed)))
            .toList();
    return Cell.of(condition, runs);
  }

  Scenario scenario(Condition condition) {
    Scenario scenario = load(condition.settings());
    if (!condition.served() || scenario.workload().isEmpty()) {
      return scenario;
    }
    List<Check> checks = new ArrayList<>(scenario.checks());
    checks.add(new Check.Limit(new AvailabilityThreshold(Share.parse(MIN_AVAILABILITY))));
    return scenario.edited(draft -> draft.checks = checks);
  }

  private Scenario load(List<String> more) {
    return load(new ScenarioLoader(protocols), more);
  }

  private Scenario load(ScenarioLoader loader, List<String> more) {
    List<String> all = new ArrayList<>(settings);
    all.addAll(more);
    String text =
        String.format(
            Locale.ROOT,
            """
            duration: 10s
            system: { protocol: %s, nodes: %d }
            network: { latency: { lognormal: { median: 1ms, p99: 8ms } } }
            %s
            """,
            protocol,
            servers,
            clients());
    return loader.parse(text, protocol, all);
  }

  private String clients() {
    return protocols.guarded(protocol).services().stream()
        .findFirst()
        .map(service -> protocols.service(protocol, service).usesUpKeys() ? MANY_KEYS : "")
        .map(keys ->
            "workload: { clients: 4, rate: 50/s, open: unlimited, timeout: 1s" + keys + " }")
        .orElse("");
  }
}
