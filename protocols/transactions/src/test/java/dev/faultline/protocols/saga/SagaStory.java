package dev.faultline.protocols.saga;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.business.Amount;
import dev.faultline.protocols.business.Owner;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.protocols.saga.system.SagaProtocol;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.SteppedSimulationFixture;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Orders that {@code n1} sees to, at services on {@code n2}, {@code n3}, …. */
final class SagaStory extends SteppedSimulationFixture<SagaStory> {
  private final SagaConfig config;
  private Optional<String> flaw = Optional.empty();

  SagaStory(int servers, SagaConfig config) {
    super(OrdersService.NAME, servers);
    this.config = config;
  }

  /** The shop as it comes; its customer orders something, which arrives at 10. */
  static SagaStory ofOne(SagaConfig config) {
    return new SagaStory(5, config).strictDisk().at(9, "c1", new Order("k1", "k2"));
  }

  /**
   * Steps {@code s1}, {@code s2}, …, each at a service of its own, of which one refuses all orders.
   *
   * @param refusing its place, from 1; nobody refuses when it is beyond the last
   */
  static SagaConfig chain(int length, int refusing) {
    List<String> services = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    for (int i = 1; i <= length; i++) {
      services.add("service" + i);
      steps.add(
          new Step(
              "s" + i,
              Optional.of("undo" + i),
              "service" + i,
              Optional.empty(),
              Optional.of(new Amount(i, "thing")),
              Optional.of(Owner.CUSTOMER),
              i == refusing ? Optional.of(Share.ALL) : Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
    }
    return of(services, steps);
  }

  static SagaConfig of(List<String> services, List<Step> steps) {
    return ConfigOverrides.with(
        ConfigOverrides.with(SagaConfig.DEFAULT, "services", services), "steps", steps);
  }

  SagaStory flawed(String id) {
    flaw = Optional.of(id);
    return this;
  }

  @Override
  protected Deployment<?> system() {
    return new SagaProtocol().deploy(config, servers(), flaw);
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
