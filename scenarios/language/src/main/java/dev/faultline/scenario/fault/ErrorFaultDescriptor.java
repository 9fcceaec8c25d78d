package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.ExtraNodeNames;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.values.UnknownKeyHint;
import java.util.List;

/** Describes the {@code errors} fault, a grey failure of servers or pods. */
record ErrorFaultDescriptor() implements FaultDescriptor<Effect.Errors> {

  @UnknownKeyHint(
      keys = {"message", "probe", "probes", "probeErrors"},
      advice =
          "'errors' fails only requests. To fail only a balancer's health probes, use"
              + " drop: { to: s1, message: Probe, count: 1000000 } with 'for'")
  private record Errors(
      @About("Servers of a balancer, services of a saga, or a service or some of its pods.")
          Target target,
      @About("The share of requests that fail; above 0%.") Share share) {
    Errors {
      if (share.isNone()) {
        throw new IllegalArgumentException("share: expected more than 0%");
      }
    }
  }

  @Override
  public String about() {
    return "Makes servers or pods fail a share of their requests, while they still pass their probes.";
  }

  @Override
  public Codec<Effect.Errors> codec(FaultCodecs codecs) {
    ExtraNodeNames names = codecs.all().roster().familyNames();
    return codecs
        .all()
        .record(Errors.class)
        .with("target", codecs.servers().as(target -> requirePods(target, names), target -> target))
        .orElse("share", Share.ALL)
        .as(
            keys -> new Effect.Errors(keys.target(), keys.share()),
            effect -> new Errors(effect.target(), effect.share()));
  }

  private static Target requirePods(Target target, ExtraNodeNames names) {
    boolean isPods =
        switch (target) {
          case Target.Named(List<NodeId> nodes) ->
              nodes.stream().map(NodeId::name).allMatch(names::isGroupOrMember);
          case Target.RandomOf(int count, String group) -> names.isGroup(group);
          default -> false;
        };
    if (!isPods && !names.groups().isEmpty()) {
      throw new IllegalArgumentException(
          "expected a service, its pods, or { random: 1, of: " + names.groups().getFirst() + " }");
    }
    return target;
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return ContainerFaultDescriptor.runsContainers(system);
  }

  @Override
  public String whyNever(String protocol) {
    return "campaigns generate it only for pods, and " + protocol + " has none";
  }

  @Override
  public Effect.Errors draw(FaultParameterSource parameters, SeededRandom random) {
    NodeId service = random.at("service").pick(parameters.scene().services());
    Target target =
        random.at("whole").chance(0.5)
            ? new Target.Named(List.of(service))
            : new Target.RandomOf(1, service.name());
    return new Effect.Errors(target, parameters.share(random.at("share")));
  }

  @Override
  public long shrinkCost(Effect.Errors effect) {
    return 2;
  }
}
