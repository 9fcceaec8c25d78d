package dev.faultline.protocols.choreography;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.choreography.system.ChoreographyProtocol;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.SteppedSimulationFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The shop as it comes: a broker {@code n1}, and the services on {@code n2} to {@code n5}. */
final class ChoreographyStory extends SteppedSimulationFixture<ChoreographyStory> {
  private final ChoreographyConfig config;

  ChoreographyStory(ChoreographyConfig config) {
    super(OrdersService.NAME, 5);
    this.config = config;
  }

  /** A customer orders something, which arrives at 10. */
  static ChoreographyStory ofOne(ChoreographyConfig config) {
    return new ChoreographyStory(config).strictDisk().at(9, "c1", new Order("k1", "k2"));
  }

  /** The usual configuration with another value for a setting of one step. */
  static ChoreographyConfig with(String step, String setting, Optional<?> value) {
    return with(ChoreographyConfig.DEFAULT, step, setting, value);
  }

  static ChoreographyConfig with(
      ChoreographyConfig config, String name, String setting, Optional<?> value) {
    List<Step> steps = new ArrayList<>(config.steps());
    steps.replaceAll(
        step -> step.name().equals(name) ? ConfigOverrides.with(step, setting, value) : step);
    return ConfigOverrides.with(config, "steps", steps);
  }

  /** Customers pay while their goods are reserved. */
  static ChoreographyConfig sideBySide() {
    ChoreographyConfig both = with("reserve", "after", Optional.of(List.of("open")));
    return with(both, "ship", "after", Optional.of(List.of("charge", "reserve")));
  }

  /** All of it can be undone. */
  static ChoreographyConfig withoutPivot() {
    return ConfigOverrides.with(ChoreographyConfig.DEFAULT, "steps", WorkflowDefinition.AT_ONCE);
  }

  @Override
  protected Deployment<?> system() {
    return new ChoreographyProtocol().deploy(config, servers(), Optional.empty());
  }

  /** Which steps servers told of in this way; each once, for one that came back may repeat it. */
  List<String> steps(Class<? extends OfService> type) {
    return facts(type).stream().distinct().map(OfService::step).toList();
  }

  /** Ends the story: what clients were told, in the order in which they asked. */
  List<OrdersResult> answers() {
    return history().stream()
        .map(Operation::outcome)
        .filter(Outcome.Ok.class::isInstance)
        .map(outcome -> (OrdersResult) ((Outcome.Ok<?>) outcome).result())
        .toList();
  }
}
