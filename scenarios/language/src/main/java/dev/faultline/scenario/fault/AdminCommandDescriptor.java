package dev.faultline.scenario.fault;

import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect.Order;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.capability.PartitionedTopics;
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
    Function<FaultCodecs, Codec<Order>> codecFactory,
    BiFunction<FaultParameterSource, SeededRandom, Order> generator)
    implements FaultDescriptor<Order> {
  static final AdminCommandDescriptor ADD =
      new AdminCommandDescriptor(
          "Admin command: adds servers as members.",
          true,
          codecs ->
              codecs
                  .targeted(AdminCommandKeys.Added.class)
                  .orElse("learner", false)
                  .as(AdminCommandKeys.Added::effect, AdminCommandKeys.Added::of),
          (parameters, random) ->
              new Order(
                  new AdminRequest.Add(random.at("learner").chance(0.1)), new Target.Spare()));

  static final AdminCommandDescriptor REMOVE =
      new AdminCommandDescriptor(
          "Admin command: removes members.",
          true,
          only(new AdminRequest.Remove()),
          (parameters, random) -> new Order(new AdminRequest.Remove(), parameters.one(random)));

  static final AdminCommandDescriptor REPLACE =
      new AdminCommandDescriptor(
          "Admin command: replaces a member with another server.",
          true,
          codecs ->
              codecs
                  .targeted(AdminCommandKeys.Replaced.class)
                  .with("by", codecs.all().server())
                  .as(AdminCommandKeys.Replaced::effect, AdminCommandKeys.Replaced::of),
          (parameters, random) ->
              new Order(new AdminRequest.Replace(Optional.empty()), parameters.one(random)));

  static final AdminCommandDescriptor MEMBERS =
      new AdminCommandDescriptor(
          "Admin command: makes exactly these servers the voters.",
          true,
          only(new AdminRequest.Members()),
          (parameters, random) ->
              new Order(new AdminRequest.Members(), randomMembers(parameters.scene(), random)));

  static final AdminCommandDescriptor TRANSFER =
      new AdminCommandDescriptor(
          "Admin command: transfers leadership to a member.",
          false,
          only(new AdminRequest.Transfer()),
          (parameters, random) ->
              new Order(new AdminRequest.Transfer(), any(parameters.scene().servers(), random)));

  /** Returns the codec factory for a command whose only key is {@code target}. */
  private static Function<FaultCodecs, Codec<Order>> only(AdminRequest ask) {
    return codecs ->
        codecs.targetOnly(codecs.servers(), target -> new Order(ask, target), Order::target);
  }

  /** Draws a new membership of the initial size from the members and spares. */
  private static Target randomMembers(FaultGenerationContext scene, SeededRandom random) {
    return new Target.Named(
        scene.servers().stream()
            .sorted(Comparator.comparingDouble(server -> random.at(server.name()).uniform()))
            .limit(scene.members().size())
            .sorted()
            .toList());
  }

  private static Target any(List<NodeId> servers, SeededRandom random) {
    boolean named = random.at("named").chance(0.5);
    return named
        ? new Target.Named(List.of(random.at("server").pick(servers)))
        : new Target.RandomNodes(1);
  }

  @Override
  public Codec<Order> codec(FaultCodecs codecs) {
    return codecFactory.apply(codecs);
  }

  @Override
  public Order draw(FaultParameterSource parameters, SeededRandom random) {
    return generator.apply(parameters, random);
  }

  @Override
  public long shrinkCost(Order effect) {
    return 5;
  }

  @Override
  public boolean isSupported(Deployment<?> system, boolean upgradable) {
    return system.administrator().isPresent();
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return isSupported(system, upgradable) && system.capability(PartitionedTopics.class).isEmpty();
  }

  @Override
  public String whyNever(String protocol) {
    return protocol + " supports no admin commands";
  }
}
