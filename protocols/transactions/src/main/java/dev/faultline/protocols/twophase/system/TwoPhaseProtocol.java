package dev.faultline.protocols.twophase.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.business.WorkflowConfigWarnings;
import dev.faultline.protocols.business.WorkflowDiagnostics;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.protocols.transactions.TransactionMapper;
import dev.faultline.protocols.transactions.commitment.InDoubtTimeCollector;
import dev.faultline.protocols.transactions.commitment.LockWaitCollector;
import dev.faultline.protocols.twophase.Coordination;
import dev.faultline.protocols.twophase.DecisionLog;
import dev.faultline.protocols.twophase.FlawTrackingTwoPhaseRules;
import dev.faultline.protocols.twophase.Isolation;
import dev.faultline.protocols.twophase.TwoPhaseConfig;
import dev.faultline.protocols.twophase.TwoPhaseRules;
import dev.faultline.protocols.twophase.flawed.TwoPhaseFlaw;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The protocol {@code two-phase-commit}. */
@BuiltInProtocol(TwoPhaseProtocol.NAME)
public final class TwoPhaseProtocol extends DeclaredProtocol<TwoPhaseConfig>
    implements Protocol<TwoPhaseConfig>, ModelScope.General {
  static final String NAME = "two-phase-commit";

  public TwoPhaseProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Distributed transactions by two-phase commit with presumed abort: the coordinator"
                    + " is n1, or the leader of a replicated log (Gray 1978; Mohan, Lindsay and Obermarck,"
                    + " TODS 1986).")
            .services(TransactionMapper.SERVICES.toArray(String[]::new))
            .flaws(TwoPhaseFlaw.values(), TwoPhaseFlaw::flaw, TwoPhaseFlaw::rules));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "two-phase commit with presumed abort, as in R*",
        List.of(
            "votes, decisions and their logs",
            "the read-only vote of a sole participant",
            "cooperative termination",
            "three isolation levels",
            "a replicated coordinator"),
        List.of(
            "one-phase commit for a sole participant",
            "shared read locks",
            "interactive transactions",
            "deadlock detection",
            "replicated participants",
            "heuristic decisions and XA",
            "presumed commit"));
  }

  @Override
  public TwoPhaseConfig defaults() {
    return TwoPhaseConfig.DEFAULT;
  }

  @Override
  public TwoPhaseConfig defaults(Duration roundTrip) {
    return TwoPhaseConfig.fitting(roundTrip);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(TwoPhaseConfig config, RunSettings run) {
    return Stream.of(
            InactiveSetting.unless(
                config.coordinator() != Coordination.ALONE,
                "coordinator: raft or multi-paxos",
                "replicas",
                "electionTimeout"),
            InactiveSetting.unless(
                config.isolation() == Isolation.SNAPSHOT_ISOLATION,
                "isolation: snapshot-isolation",
                TwoPhaseFlaw.T26.name(),
                TwoPhaseFlaw.T27.name()),
            inactiveInWorkflow(config, run))
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<InactiveSetting> inactiveInWorkflow(
      TwoPhaseConfig config, RunSettings run) {
    if (!placesOrders(run)) {
      return InactiveSetting.unless(
          false, "workload.service: orders", "services", "steps", "initialBalance", "stepTimeout");
    }
    return config
        .business()
        .map(business -> WorkflowConfigWarnings.inactiveInTransaction(business).stream())
        .orElseGet(() -> InactiveSetting.unless(false, "steps", "stepTimeout"));
  }

  static boolean placesOrders(RunSettings run) {
    return run.workload().filter(load -> load.service().equals(OrdersService.NAME)).isPresent();
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(
        WorkflowDiagnostics.class,
        InDoubtTimeCollector.class,
        LockWaitCollector.class,
        SoleParticipantCollector.class);
  }

  @Override
  public List<ConfigProblem> unsuitableDefaults(TwoPhaseConfig config, RunSettings run) {
    return config
        .business()
        .filter(business -> placesOrders(run))
        .map(business -> WorkflowConfigWarnings.ofOpening(business, run))
        .orElse(List.of());
  }

  @Override
  public Deployment<?> deploy(TwoPhaseConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, rules(flaw, TwoPhaseRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      TwoPhaseConfig config, List<NodeId> nodes, Consumer<String> differs) {
    TwoPhaseRules rules = new FlawTrackingTwoPhaseRules(variants(TwoPhaseRules.class, differs));
    return Optional.of(deploy(config, nodes, rules));
  }

  @Override
  public void checkUpgrade(TwoPhaseConfig config, TwoPhaseConfig upgraded) {
    DecisionLog.checkUpgrade(config, upgraded);
    if (!config.business().equals(upgraded.business())) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'services', 'steps' or 'initialBalance', because orders are in progress during it");
    }
    if (config.isolation() != upgraded.isolation()) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'isolation': the coordinator and the participants must agree on how transactions read");
    }
  }

  private static Deployment<?> deploy(
      TwoPhaseConfig config, List<NodeId> nodes, TwoPhaseRules rules) {
    int coordinators = config.coordinators();
    if (nodes.size() <= coordinators) {
      throw new IllegalArgumentException(
          NAME
              + " needs "
              + (coordinators == 1 ? "a coordinator" : coordinators + " coordinators")
              + " and at least one participant, so "
              + (coordinators + 1)
              + " servers or more, got "
              + nodes.size());
    }
    return TwoPhaseDeployment.of(config, nodes, rules);
  }
}
