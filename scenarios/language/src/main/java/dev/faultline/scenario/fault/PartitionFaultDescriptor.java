package dev.faultline.scenario.fault;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;

/** Describes the {@code partition} fault. */
record PartitionFaultDescriptor() implements FaultDescriptor<Effect.Partition> {
  @Override
  public String about() {
    return "Partitions the network: messages on the cut links are dropped.";
  }

  @Override
  public Codec<Effect.Partition> codec(FaultCodecs codecs) {
    return new PartitionCodec(codecs.all()).as(Effect.Partition::new, Effect.Partition::cut);
  }

  @Override
  public Effect.Partition draw(FaultParameterSource parameters, SeededRandom random) {
    return new Effect.Partition(RandomPartitions.any(parameters, random));
  }

  @Override
  public long shrinkCost(Effect.Partition effect) {
    return effect.cut() instanceof Cut.Isolate ? 4 : 6;
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    TimingAssumption assumed = system.budget().timing();
    return !assumed.connected() && assumed.delay().isEmpty();
  }

  @Override
  public boolean isFrequent() {
    return true;
  }

  @Override
  public boolean isAlwaysTolerated(Effect.Partition effect, TimingAssumption assumed) {
    return !assumed.connected() && assumed.delay().isEmpty();
  }

  @Override
  public Duration travel(Effect.Partition effect, Duration duration, BaselineTimings baseline) {
    return BaselineTimings.NEVER;
  }
}
