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
 * Describes an admin command, such as a membership change or a leadership transfer.
 *
 * @param changesMembers whether the command changes the voting members
 */
record AdminCommandDescriptor(
    String about,
    boolean changesMembers,
    Function<FaultForms, Form<Order>> written,
    BiFunction<Pool, Luck, Order> drawn)
    implements Traits<Order> {
  static final AdminCommandDescriptor ADD =
      new AdminCommandDescriptor(
          "Admin command: adds servers as members.",
          true,
          forms ->
              forms
                  .targeted(AdminCommandKeys.Added.class)
                  .orElse("learner", false)
                  .as(AdminCommandKeys.Added::effect, AdminCommandKeys.Added::of),
          (pool, luck) ->
              new Order(new Ask.Add(luck.at("learner").chance(0.1)), new Target.Spare()));

  static final AdminCommandDescriptor REMOVE =
      new AdminCommandDescriptor(
          "Admin command: removes members.",
          true,
          only(new Ask.Remove()),
          (pool, luck) -> new Order(new Ask.Remove(), pool.one(luck)));

  static final AdminCommandDescriptor REPLACE =
      new AdminCommandDescriptor(
          "Admin command: replaces a member with another server.",
          true,
          forms ->
              forms
                  .targeted(AdminCommandKeys.Replaced.class)
                  .with("by", forms.all().server())
                  .as(AdminCommandKeys.Replaced::effect, AdminCommandKeys.Replaced::of),
          (pool, luck) -> new Order(new Ask.Replace(Optional.empty()), pool.one(luck)));

  static final AdminCommandDescriptor MEMBERS =
      new AdminCommandDescriptor(
          "Admin command: makes exactly these servers the voters.",
          true,
          only(new Ask.Members()),
          (pool, luck) -> new Order(new Ask.Members(), randomMembers(pool.scene(), luck)));

  static final AdminCommandDescriptor TRANSFER =
      new AdminCommandDescriptor(
          "Admin command: transfers leadership to a member.",
          false,
          only(new Ask.Transfer()),
          (pool, luck) -> new Order(new Ask.Transfer(), any(pool.scene().servers(), luck)));

  /** Returns the codec factory for a command whose only key is {@code target}. */
  private static Function<FaultForms, Form<Order>> only(Ask ask) {
    return forms -> forms.hit(forms.servers(), whom -> new Order(ask, whom), Order::target);
  }

  /** Draws a new membership of the initial size from the members and spares. */
  private static Target randomMembers(Scene scene, Luck luck) {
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
    return protocol + " supports no admin commands";
  }
}
