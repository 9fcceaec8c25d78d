package dev.faultline.protocols.tcc;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.protocols.tcc.system.TccProtocol;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import java.util.List;
import java.util.Optional;

/** Orders that {@code n1} coordinates, at services on {@code n2}, {@code n3}, …. */
final class TccStory extends SteppedSimulationFixture<TccStory> {
  private final TccConfig config;

  private TccStory(TccConfig config) {
    super(OrdersService.NAME, 5);
    this.config = config;
  }

  /** The shop as it comes; its customer orders something, which arrives at 10. */
  static TccStory ofOne(TccConfig config) {
    return new TccStory(config).strictDisk().at(9, "c1", new Order("k1", "k2")).begin();
  }

  @Override
  protected Deployment<?> system() {
    return new TccProtocol().deploy(config, servers(), Optional.empty());
  }

  /** What a server said last about how many there are. */
  long level(String server, Gauge gauge) {
    return facts(server, Count.class).stream()
        .filter(count -> count.gauge() == gauge)
        .reduce((earlier, later) -> later)
        .map(Count::value)
        .orElse(0L);
  }

  /** Ends the story: what clients were told, in the order in which they asked. */
  List<Object> answers() {
    return history().stream()
        .map(Operation::outcome)
        .filter(Outcome.Ok.class::isInstance)
        .<Object>map(outcome -> ((Outcome.Ok<?>) outcome).result())
        .toList();
  }
}
