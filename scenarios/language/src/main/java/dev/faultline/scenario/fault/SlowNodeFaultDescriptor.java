package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Slow;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;
import java.util.stream.Stream;

/** Describes the {@code slow} fault. */
record SlowNodeFaultDescriptor() implements FaultDescriptor<Slow> {
  @Override
  public String about() {
    return "Slows down the processing and disk syncs of servers.";
  }

  @Override
  public Codec<Slow> codec(FaultCodecs codecs) {
    return codecs
        .targeted(EffectKeys.Slow.class)
        .with("factor", Codecs.FACTOR)
        .orElse("factor", 1.0)
        .orElse("by", Duration.ZERO)
        .as(EffectKeys.Slow::effect, EffectKeys.Slow::of);
  }

  @Override
  public Slow draw(FaultParameterSource parameters, SeededRandom random) {
    return new Slow(
        parameters.target(random),
        parameters.factor(random.at("factor")),
        parameters.time(1e-4, 0.3, random));
  }

  @Override
  public long shrinkCost(Slow effect) {
    return effect.by().isZero() ? 15 : 20;
  }

  @Override
  public Stream<Slow> milder(Slow effect) {
    return Stream.of(new Slow(effect.target(), effect.factor(), Duration.ZERO));
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return system.budget().timing().pause().isEmpty();
  }

  @Override
  public boolean isAlwaysTolerated(Slow effect, TimingAssumption assumed) {
    return assumed.pause().isEmpty();
  }

  @Override
  public Duration standstill(Slow effect, Duration duration, BaselineTimings baseline) {
    return BaselineTimings.times(baseline.step(), effect.factor()).plus(effect.by());
  }
}
