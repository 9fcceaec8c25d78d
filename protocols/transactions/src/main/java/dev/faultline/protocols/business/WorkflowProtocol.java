package dev.faultline.protocols.business;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import java.util.List;

/**
 * A protocol that offers the service {@code orders} and runs each order as a workflow.
 *
 * @param <C> its configuration
 */
public abstract class WorkflowProtocol<C extends Record & WorkflowConfig>
    extends DeclaredProtocol<C> {
  protected WorkflowProtocol(ProtocolSpec spec) {
    super(spec.services(OrdersService.NAME));
  }

  /** Returns the settings that have no effect in a saga. */
  @Override
  public List<InactiveSetting> inactiveSettings(C config, RunSettings run) {
    return WorkflowConfigWarnings.inactiveInSaga(config.business());
  }

  @Override
  public final List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(WorkflowDiagnostics.class);
  }

  @Override
  public final List<ConfigProblem> unsuitableDefaults(C config, RunSettings run) {
    return WorkflowConfigWarnings.ofOpening(config.business(), run);
  }
}
