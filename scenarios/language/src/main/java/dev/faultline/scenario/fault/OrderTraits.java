package dev.faultline.scenario.fault;

import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect.Order;
import dev.faultline.fault.Target;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What an operator asks of a running system.
 *
 * @param changesMembers do others decide after it?
 * @param written what stands under its key
 * @param drawn from what there is
 */
record OrderTraits(
    String about,
    boolean changesMembers,
    Function<FaultForms, Form<Order>> written,
    BiFunction<Pool, Luck, Order> drawn)
    implements Traits<Order> {
  static final OrderTraits ADD =
      new OrderTraits(
          "Orders servers to become members.",
          true,
          forms ->
              forms
                  .targeted(OrderKeys.Added.class)
                  .orElse("learner", false)
                  .as(OrderKeys.Added::effect, OrderKeys.Added::of),
          (pool, luck) ->
              new Order(new Ask.Add(luck.at("learner").chance(0.1)), new Target.Spare()));

  static final OrderTraits REMOVE =
      new OrderTraits(
          "Orders members to be members no more.",
          true,
          only(new Ask.Remove()),
          (pool, luck) -> new Order(new Ask.Remove(), pool.one(luck)));

  static final OrderTraits REPLACE =
      new OrderTraits(
          "Orders another server into the place of a member.",
          true,
          forms ->
              forms
                  .targeted(OrderKeys.Replaced.class)
                  .with("by", forms.all().server())
                  .as(OrderKeys.Replaced::effect, OrderKeys.Replaced::of),
          (pool, luck) -> new Order(new Ask.Replace(Optional.empty()), pool.one(luck)));

  static final OrderTraits MEMBERS =
      new OrderTraits(
          "Orders that exactly these servers have a vote.",
          true,
          only(new Ask.Members()),
          (pool, luck) -> new Order(new Ask.Members(), asMany(pool.scene(), luck)));

  static final OrderTraits TRANSFER =
      new OrderTraits(
          "Orders a member to take the lead.",
          false,
          only(new Ask.Transfer()),
          (pool, luck) -> new Order(new Ask.Transfer(), any(pool.scene().servers(), luck)));

  /** Nothing but whom it is about. */
  private static Function<FaultForms, Form<Order>> only(Ask ask) {
    return forms -> forms.hit(forms.servers(), whom -> new Order(ask, whom), Order::target);
  }

  /** As many servers as are members from the start. */
  private static Target asMany(Scene scene, Luck luck) {
    return new Target.Named(
        scene.servers().stream()
            .sorted(Comparator.comparingDouble(server -> luck.at(server.name()).unit()))
            .limit(scene.members().size())
            .sorted()
            .toList());
  }

  private static Target any(List<NodeId> servers, Luck luck) {
    boolean named = luck.at("named").chance(0.5);
    return named
        ? new Target.Named(List.of(luck.at("server").pick(servers)))
        : new Target.RandomNodes(1);
  }

  @Override
  public Form<Order> form(FaultForms forms) {
    return written.apply(forms);
  }

  @Override
  public Order draw(Pool pool, Luck luck) {
    return drawn.apply(pool, luck);
  }

  @Override
  public long strangeness(Order effect) {
    return 5;
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return system.administrator().isPresent();
  }

  @Override
  public String whyNever(String protocol) {
    return protocol + " takes no orders";
  }
}
