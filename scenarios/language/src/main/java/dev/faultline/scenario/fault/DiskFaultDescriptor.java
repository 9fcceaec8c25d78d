package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.CorruptDisk;
import dev.faultline.fault.Effect.FailSyncs;
import dev.faultline.fault.Effect.FullDisk;
import dev.faultline.fault.Effect.SlowDisk;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;
import java.util.stream.Stream;

/** Describes the {@code disk} fault: slow syncs, failing syncs, a full disk or corruption. */
record DiskFaultDescriptor() implements FaultDescriptor<Effect> {
  @Override
  public String about() {
    return "Makes disks slow, failing, full or corrupt.";
  }

  @Override
  public Codec<Effect> codec(FaultCodecs codecs) {
    return codecs
        .targeted(EffectKeys.Disk.class)
        .with("sync", new SyncSlowdown.ValueCodec())
        .with("fail", Codecs.TRUE)
        .with("full", Codecs.TRUE)
        .as(EffectKeys.Disk::effect, EffectKeys.Disk::of);
  }

  @Override
  public Effect draw(FaultParameterSource parameters, SeededRandom random) {
    Target target = parameters.target(random);
    if (parameters.scene().budget().diskDamage() && random.at("corrupt").chance(0.5)) {
      return new CorruptDisk(
          damageable(parameters.scene(), target, random), parameters.share(random.at("share")));
    }
    return switch (random.at("disk").between(1, 3)) {
      case 1 -> new SlowDisk(target, parameters.factor(random.at("factor")));
      case 2 -> new FailSyncs(target);
      default -> new FullDisk(target);
    };
  }

  /** If only some groups may lose their disks, the others are not corrupted either. */
  private static Target damageable(
      FaultGenerationContext scene, Target drawn, SeededRandom random) {
    return scene.losable().isEmpty() || scene.losable().containsAll(scene.servers())
        ? drawn
        : new Target.Named(
            Stream.of(1, 2)
                .map(i -> random.at("damaged", i).pick(scene.losable()))
                .distinct()
                .sorted()
                .toList());
  }

  @Override
  public long shrinkCost(Effect effect) {
    return SlowSyncs.isSlowDisk(effect) || effect instanceof FailSyncs ? 15 : 20;
  }

  /** Failing syncs and a full disk stop the node, because a failed sync is fatal. */
  @Override
  public boolean stops(Effect effect) {
    return effect instanceof FailSyncs || effect instanceof FullDisk;
  }

  @Override
  public boolean isAlwaysTolerated(Effect effect, TimingAssumption assumed) {
    return !SlowSyncs.isSlowDisk(effect) || assumed.pause().isEmpty();
  }

  @Override
  public Duration standstill(Effect effect, Duration duration, BaselineTimings baseline) {
    return switch (effect) {
      case SlowDisk slow -> BaselineTimings.times(baseline.sync(), slow.factor());
      case SlowSyncs slow -> slow.time();
      default -> Duration.ZERO;
    };
  }
}
