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

/** Describes an admin command, such as a membership change or a leadership transfer. */
record AdminCommandDescriptor(
    String about,
    boolean changesMembers,
    Function<FaultForms, Form<Order>> codecFactory,
    BiFunction<Pool, Luck, Order> generator)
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
          (pool, random) ->
              new Order(new Ask.Add(random.at("learner").chance(0.1)), new Target.Spare()));

  static final AdminCommandDescriptor REMOVE =
      new AdminCommandDescriptor(
          "Admin command: removes members.",
          true,
          only(new Ask.Remove()),
          (pool, random) -> new Order(new Ask.Remove(), pool.one(random)));

  static final AdminCommandDescriptor REPLACE =
      new AdminCommandDescriptor(
          "Admin command: replaces a member with another server.",
          true,
          forms ->
              forms
                  .targeted(AdminCommandKeys.Replaced.class)
                  .with("by", forms.all().server())
                  .as(AdminCommandKeys.Replaced::effect, AdminCommandKeys.Replaced::of),
          (pool, random) -> new Order(new Ask.Replace(Optional.empty()), pool.one(random)));

  static final AdminCommandDescriptor MEMBERS =
      new AdminCommandDescriptor(
          "Admin command: makes exactly these servers the voters.",
          true,
          only(new Ask.Members()),
          (pool, random) -> new Order(new Ask.Members(), randomMembers(pool.scene(), random)));

  static final AdminCommandDescriptor TRANSFER =
      new AdminCommandDescriptor(
          "Admin command: transfers leadership to a member.",
          false,
          only(new Ask.Transfer()),
          (pool, random) -> new Order(new Ask.Transfer(), any(pool.scene().servers(), random)));

  /** Returns the codec factory for a command whose only key is {@code target}. */
  private static Function<FaultForms, Form<Order>> only(Ask ask) {
    return forms ->
        forms.targetOnly(forms.servers(), target -> new Order(ask, target), Order::target);
  }

  /** Draws a new membership of the initial size from the members and spares. */
  private static Target randomMembers(Scene scene, Luck random) {
    return new Target.Named(
        scene.servers().stream()
            .sorted(Comparator.comparingDouble(server -> random.at(server.name()).unit()))
            .limit(scene.members().size())
            .sorted()
            .toList());
  }

  private static Target any(List<NodeId> servers, Luck random) {
    boolean named = random.at("named").chance(0.5);
    return named
        ? new Target.Named(List.of(random.at("server").pick(servers)))
        : new Target.RandomNodes(1);
  }

  @Override
  public Form<Order> form(FaultForms forms) {
    return codecFactory.apply(forms);
  }

  @Override
  public Order draw(Pool pool, Luck random) {
    return generator.apply(pool, random);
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
