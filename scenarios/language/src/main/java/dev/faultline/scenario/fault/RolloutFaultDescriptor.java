package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.order.Release;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the {@code rollout} fault, which deploys a version of a service. */
record RolloutFaultDescriptor() implements ContainerFaultDescriptor<Effect.Rollout> {

  private record Rollout(
      @About("The service to deploy.") NodeId target,
      @About("Whether the image stays the same, as in kubectl rollout restart.") boolean restart,
      @About("The share of requests that the new version fails.") Share errors,
      @About("The factor by which the new version needs more CPU time, such as 2x.")
          double slowdown,
      @About("How long each process of the new version runs before it exits.")
          Optional<Duration> crashAfter,
      @About("Whether the new version always fails its readiness probe.") boolean neverReady) {

    static Rollout of(Effect.Rollout effect) {
      Release release = effect.release();
      return new Rollout(
          effect.service(),
          release.restart(),
          release.errors(),
          release.slowdown(),
          release.crashAfter(),
          release.neverReady());
    }

    Effect.Rollout effect() {
      return new Effect.Rollout(
          target, new Release(restart, errors, slowdown, crashAfter, neverReady));
    }
  }

  @Override
  public String about() {
    return "Deploys a new version of a service, which may have defects; it is rolled back if the fault ends before a healthy version has completed.";
  }

  @Override
  public Codec<Effect.Rollout> codec(FaultCodecs codecs) {
    return codecs
        .all()
        .record(Rollout.class)
        .with(
            "target",
            service(codecs.all().roster().familyNames().groups()).as(NodeId::of, NodeId::name))
        .orElse("restart", false)
        .orElse("errors", Share.NONE)
        .with("slowdown", Codecs.FACTOR)
        .orElse("slowdown", 1.0)
        .orElse("neverReady", false)
        .as(Rollout::effect, Rollout::of);
  }

  private static Codec<String> service(List<String> names) {
    return names.isEmpty()
        ? Codecs.pattern("the name of a service", "^" + Target.Group.NAME + "$")
        : EnumCodec.of(names);
  }

  @Override
  public Effect.Rollout draw(FaultParameterSource parameters, SeededRandom random) {
    return new Effect.Rollout(
        random.at("service").pick(parameters.scene().services()), release(parameters, random));
  }

  /** Half of the versions are healthy, and the others have one defect. */
  private static Release release(FaultParameterSource parameters, SeededRandom random) {
    SeededRandom size = random.at("size");
    return switch (random.at("defect").between(0, 7)) {
      case 0 -> new Release(false, parameters.share(size), 1, Optional.empty(), false);
      case 1 ->
          new Release(false, Share.NONE, parameters.size(2, 100, size), Optional.empty(), false);
      case 2 -> new Release(false, Share.NONE, 1, Optional.of(parameters.time(1, 60, size)), false);
      case 3 -> new Release(false, Share.NONE, 1, Optional.empty(), true);
      case 4 -> new Release(true, Share.NONE, 1, Optional.empty(), false);
      default -> Release.HEALTHY;
    };
  }

  @Override
  public long shrinkCost(Effect.Rollout effect) {
    return 2L + effect.release().defects().size();
  }

  @Override
  public Stream<Effect.Rollout> milder(Effect.Rollout effect) {
    return Stream.of(new Effect.Rollout(effect.service(), Release.HEALTHY))
        .filter(healthy -> !healthy.equals(effect));
  }
}
