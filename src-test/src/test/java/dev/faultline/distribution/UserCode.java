package dev.faultline.distribution;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.fuzz.FuzzCampaign;
import dev.faultline.campaign.fuzz.FuzzListener;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.shrink.ShrinkRestrictionsPlugin;
import dev.faultline.campaign.swarm.CampaignPlanDescriber;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.order.Release;
import dev.faultline.protocols.services.system.ServicesProtocol;
import dev.faultline.recording.Recording;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.TerminalSummary;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.RunExplainerPlugin;
import dev.faultline.reports.story.Story;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.Lazy;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What users do with some of our artifacts. {@link ReleasedArtifactsTest} loads each class with
 * only those artifacts, so it must use no others.
 */
final class UserCode {
  static final String SERVICES =
      """
      duration: 10s
      system:
        protocol: services
        config: { services: { api: { replicas: 2 } }, monitoring: { slo: 99% } }
      workload: { clients: 1, rate: 2/s }
      """;

  private UserCode() {}

  public static final class EvaluatesPagingGates implements Supplier<String> {
    @Override
    public String get() {
      Protocols protocols = Protocols.installed();
      PreparedRun run =
          new ScenarioLoader(protocols)
              .parse(SERVICES, "shop", List.of("checks=[{ falsePages: '>= 1' }]"))
              .prepare(protocols);
      Options options = Options.DEFAULT.checking(Optional.of(run.invariants()), run.validations());
      return new Simulation(run.deployment(), run.settings(), options)
          .run().violations().stream().map(Violation::check).collect(Collectors.joining());
    }
  }

  public static final class FuzzesServices implements Supplier<String> {
    @Override
    public String get() {
      Protocols protocols = Protocols.installed();
      Scenario base =
          new ScenarioLoader(protocols).parse(SERVICES, "shop", List.of("fuzz.duration=10s"));
      FuzzPlan plan =
          new FuzzPlan(
              base,
              protocols,
              CampaignSettings.of(new Seeds(1, 3)),
              Search.RANDOM,
              false,
              FuzzPlan.DEFAULT_MAX_UNDECIDED,
              List.of(),
              Optional.empty(),
              Optional.empty());
      return "%d seeds; keeps %s; own shrinking: %b"
          .formatted(
              FuzzCampaign.run(plan, new FuzzListener() {}).search().counts().total(),
              CampaignPlanDescriber.of(base, protocols, 1, 3).get("kept"),
              ShrinkRestrictionsPlugin.of(base, protocols).isPresent());
    }
  }

  public static final class ReportsOnServices implements Supplier<String> {
    @Override
    public String get() {
      List<NodeId> hosts = List.of(NodeId.of("h1"), NodeId.of("h2"));
      Release neverReady = new Release(false, Share.NONE, 1, Optional.empty(), true);
      FaultAction rollout =
          new FaultAction(
              "f1",
              new StartCondition.At(Duration.ofSeconds(1)),
              Optional.empty(),
              new Effect.Rollout(NodeId.of("api"), neverReady));
      RunSettings settings =
          RunSettings.calm(1, Duration.ofSeconds(2), hosts)
              .withFaults(List.of(rollout), List.of())
              .with(HealingPolicy.NONE);
      ServicesProtocol protocol = new ServicesProtocol();
      Recording recording = new Recording();
      RunResult result =
          new Simulation(
                  protocol.deploy(protocol.defaults(), hosts, Optional.empty()),
                  settings,
                  Options.DEFAULT.taping(recording))
              .run();
      ExplanationInput account =
          new ExplanationInput(
              result,
              recording,
              hosts,
              List.of(),
              Optional.empty(),
              false,
              List.of(),
              Optional.empty());
      Story story = ExplanationBuilder.of(account);
      PageRun page =
          new PageRun(
              "run",
              "user",
              "shop",
              "",
              "",
              "",
              "",
              account,
              story,
              ChartThresholds.NONE,
              NodeNames.NONE,
              Map.of(),
              UncheckedProblems.NONE,
              Diagnostics.NONE,
              Optional.empty(),
              () -> TerminalSummary.NONE,
              new Lazy<>(() -> DrawnState.of(account)));
      return story.headline() + "\n" + PackedRun.of(page, 1).json();
    }
  }

  public static final class LoadsAProgram implements Supplier<String> {
    @Override
    public String get() {
      return new ScenarioLoader(Protocols.installed())
          .parse("system: { protocol: program, config: { main: Absent } }", "store", List.of())
          .name();
    }
  }

  /** Running a program takes seconds, so this only asks who would explain it. */
  public static final class ListsExplainers implements Supplier<String> {
    @Override
    public String get() {
      return PluginLoader.providers(RunExplainerPlugin.class).toString();
    }
  }

  public static final class ListsCampaignPlugins implements Supplier<String> {
    @Override
    public String get() {
      return PluginLoader.providers(ScenarioGeneratorPlugin.class)
          + " "
          + PluginLoader.providers(ShrinkRestrictionsPlugin.class);
    }
  }
}
