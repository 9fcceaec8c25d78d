package dev.faultline.protocols.saga.system;

import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.business.WorkflowProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.saga.FlawTrackingSagaRules;
import dev.faultline.protocols.saga.SagaConfig;
import dev.faultline.protocols.saga.SagaRules;
import dev.faultline.protocols.saga.flawed.SagaFlaw;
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

/** The protocol {@code saga}. */
@BuiltInProtocol(SagaProtocol.NAME)
public final class SagaProtocol extends WorkflowProtocol<SagaConfig>
    implements Protocol<SagaConfig>, ModelScope.General {
  static final String NAME = "saga";

  public SagaProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Long-running transactions that compensate earlier steps when one fails: n1"
                    + " orchestrates, and the other servers run the services (Garcia-Molina and Salem,"
                    + " SIGMOD 1987).")
            .flaws(SagaFlaw.values(), SagaFlaw::flaw, SagaFlaw::rules));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "orchestrated sagas",
        List.of(
            "steps, branches and their time limits",
            "retries and idempotency keys",
            "compensations",
            "the orchestrator's log",
            "reconciliation"),
        List.of(
            "a replicated orchestrator",
            "the duration of compensations",
            "limits on concurrent steps",
            "new versions of a running workflow",
            "nested sagas"));
  }

  @Override
  public SagaConfig defaults() {
    return SagaConfig.DEFAULT;
  }

  @Override
  public SagaConfig defaults(Duration roundTrip) {
    return SagaConfig.fitting(roundTrip);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(SagaConfig config, RunSettings run) {
    return Stream.concat(
            super.inactiveSettings(config, run).stream(),
            InactiveSetting.unless(
                config.hasProbedSteps(),
                "a step with a duration or with idempotencyKey: false",
                "attemptTimeout"))
        .toList();
  }

  @Override
  public void checkUpgrade(SagaConfig config, SagaConfig upgraded) {
    config.business().requireSame(upgraded.business());
  }

  @Override
  public Deployment<?> deploy(SagaConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new SagaDeployment(config, nodes, rules(flaw, SagaRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      SagaConfig config, List<NodeId> nodes, Consumer<String> differs) {
    SagaRules rules = new FlawTrackingSagaRules(variants(SagaRules.class, differs));
    return Optional.of(new SagaDeployment(config, nodes, rules));
  }
}
