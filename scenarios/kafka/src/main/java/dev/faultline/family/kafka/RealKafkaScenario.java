package dev.faultline.family.kafka;

import dev.faultline.execution.Execution;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.GatedRollingRestart;
import dev.faultline.fault.RollingRestarts;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.system.KafkaDeployment;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.MeasureSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A scenario of the model, prepared for both the model and real Kafka. */
public final class RealKafkaScenario {
  /** Real servers elect a controller, register and create the topics within this time. */
  static final Duration START_UP = Duration.ofSeconds(6);

  private static final Set<FaultKind> SUPPORTED_EFFECTS =
      Set.of(
          FaultKind.PARTITION,
          FaultKind.CLOG,
          FaultKind.NETWORK,
          FaultKind.CRASH,
          FaultKind.WIPE,
          FaultKind.KILL,
          FaultKind.STOP,
          FaultKind.PAUSE,
          FaultKind.SLOW,
          FaultKind.DISK,
          FaultKind.CLOCK);

  private final Scenario model;
  private final Protocols protocols;
  private final KafkaDeployment deployment;
  private final ClusterLayout layout;
  private final KafkaInstallation kafka;

  /**
   * Extends the warm-up to the start-up of real servers.
   *
   * @throws ScenarioException if the scenario needs something that only the model has
   */
  public RealKafkaScenario(Scenario scenario, Protocols protocols, KafkaInstallation kafka) {
    unsupported(scenario)
        .ifPresent(why -> {
          throw new ScenarioException("--real: " + why);
        });
    this.model =
        warmUp(scenario).compareTo(START_UP) < 0
            ? scenario.edited(draft -> draft.measure = Optional.of(new MeasureSection(START_UP)))
            : scenario;
    this.protocols = protocols;
    this.deployment =
        scenario.prepare(protocols).deployment().capability(KafkaDeployment.class).orElseThrow();
    this.layout = deployment.setup().layout();
    this.kafka = kafka;
  }

  static Duration warmUp(Scenario scenario) {
    return scenario.measure().map(MeasureSection::from).orElse(Duration.ZERO);
  }

  private static Optional<String> unsupported(Scenario scenario) {

    if (scenario.system().flaw().isPresent()) {
      return Optional.of("only the model has flaws; remove system.flaw");
    }
    if (!scenario.system().spares().isEmpty()) {
      return Optional.of("only the model can add brokers; remove system.spares");
    }
    if (scenario.workload().isEmpty()) {
      return Optional.of("expected a scenario with a workload");
    }
    if (scenario.duration().compareTo(START_UP) <= 0) {
      return Optional.of(
          "expected a duration above "
              + Durations.format(START_UP)
              + ", which real servers need to start");
    }
    return scenario.faults().stream().flatMap(fault -> unsupported(fault).stream()).findFirst();
  }

  private static Optional<String> unsupported(Fault fault) {
    return switch (fault) {
      case Fault.Once(FaultAction action) ->
          unsupported(action.id(), action.effect(), action.start() instanceof StartCondition.At);
      case Fault.Repeated(FaultRule rule) ->
          unsupported(rule.id(), rule.effect(), !(rule.schedule() instanceof FaultRule.Each));
    };
  }

  private static Optional<String> unsupported(String id, Effect effect, boolean isTimed) {
    if (!isTimed) {
      return Optional.of(
          "the fault "
              + id
              + " waits for an event of the model; expected the trigger at, every or random");
    }
    if (effect instanceof GatedRollingRestart) {
      return Optional.of("only the model supports the waitFor of the fault " + id);
    }
    return SUPPORTED_EFFECTS.contains(RollingRestarts.stepOf(effect).kind())
        ? Optional.empty()
        : Optional.of(
            "only the model supports the " + effect.kind().word() + " of the fault " + id);
  }

  public Execution onModel(long seed) {
    return new Execution(model.withSeed(seed), protocols, true);
  }

  public Execution onRealKafka(long seed) {
    List<NodeId> clients = ScenarioNodes.numbered("c", model.workload().orElseThrow().clients());
    ProgramConfig config = ProgramConfigFactory.of(layout, clients, downAtStart(), kafka);
    Scenario real =
        model.withSeed(seed).edited(draft -> draft.system = model.system().withConfig(config));
    Protocol<?> protocol =
        new RealKafkaProtocol(protocols.require(model.system().protocol()), deployment);
    return new Execution(real, Protocols.of(List.of(protocol)), true);
  }

  private List<NodeId> downAtStart() {
    return model.faults().stream()
        .flatMap(fault ->
            fault instanceof Fault.Once(FaultAction action) ? Stream.of(action) : Stream.empty())
        .filter(action ->
            action.effect().keepsDown()
                && action.start().equals(new StartCondition.At(Duration.ZERO)))
        .flatMap(action -> targets(action.effect()).stream())
        .toList();
  }

  private List<NodeId> targets(Effect effect) {
    return effect.aim().orElse(null) instanceof Target.Group(String name)
        ? deployment.groups().getOrDefault(name, List.of())
        : effect.named();
  }

  /** Returns whether a group of the model commits as Spring's listener container does. */
  boolean hasSpringCommits() {
    return layout.plan().groups().stream()
        .anyMatch(group -> group.consumer().isCommittedBySpring());
  }

  /** Returns whether a fault hit the first of several controllers, which real Kafka elects. */
  boolean hitsFirstController(RunResult result) {
    List<NodeId> controllers = layout.plan().controllers();
    return controllers.size() > 1
        && result.faults().stream()
            .anyMatch(fault -> fault.nodes().contains(controllers.getFirst()));
  }

  /** Returns the first fault that can have kept real servers from starting, if any. */
  Optional<FaultSpan> faultDuringStartUp(RunResult result) {
    return result.faults().stream()
        .filter(fault -> fault.from() < START_UP.toNanos() && fault.skipped().isEmpty())
        .filter(fault ->
            fault.nodes().isEmpty() || !layout.plan().consumers().containsAll(fault.nodes()))
        .findFirst();
  }
}
