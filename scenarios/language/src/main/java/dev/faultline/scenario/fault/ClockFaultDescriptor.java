package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.ClockDrift;
import dev.faultline.fault.Effect.ClockJump;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Drift;
import java.time.Duration;

/** Describes the {@code clock} fault: a change of drift, or a jump. */
record ClockFaultDescriptor() implements FaultDescriptor<Effect> {
  @Override
  public String about() {
    return "Changes the drift of clocks, or makes wall clocks jump.";
  }

  @Override
  public Codec<Effect> codec(FaultCodecs codecs) {
    return codecs
        .all()
        .record(EffectKeys.Clock.class)
        .with("target", codecs.nodes())
        .with("jump", Codecs.SHIFT)
        .as(EffectKeys.Clock::effect, EffectKeys.Clock::of);
  }

  @Override
  public Effect draw(FaultParameterSource parameters, SeededRandom random) {
    Target target = parameters.target(random);
    boolean back = random.at("back").chance(0.5);
    if (random.at("jump").chance(0.5)) {
      Duration by = parameters.time(0.01, 1000, random.at("by"));
      return new ClockJump(target, back ? by.negated() : by);
    }
    long drift = (long) parameters.size(1e6, 8e8, random.at("drift"));
    Drift wanted = new Drift(back ? -drift : drift);
    return new ClockDrift(target, parameters.scene().budget().clocks().nearest(wanted));
  }

  @Override
  public long shrinkCost(Effect effect) {
    return 20;
  }

  @Override
  public boolean isAlwaysTolerated(Effect effect, TimingAssumption assumed) {
    return !(effect instanceof ClockJump && assumed.steadyClocks());
  }
}
