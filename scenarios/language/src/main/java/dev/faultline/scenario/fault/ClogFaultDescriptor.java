package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import java.time.Duration;

/** Describes the {@code clog} fault, which holds messages back. */
record ClogFaultDescriptor() implements DelayingFaultDescriptor<Effect> {
  @Override
  public String about() {
    return "Holds messages back and releases them in order when the fault ends.";
  }

  @Override
  public Codec<Effect> codec(FaultCodecs codecs) {
    return codecs
        .anyBetween(EffectKeys.ClogKeys.class)
        .with("message", codecs.message())
        .as(EffectKeys.ClogKeys::effect, EffectKeys.ClogKeys::of);
  }

  @Override
  public Effect draw(FaultParameterSource parameters, SeededRandom random) {
    return new Effect.Clog(
        LinkEnd.of(parameters.some(random.at("from"))),
        LinkEnd.of(parameters.some(random.at("to"))));
  }

  @Override
  public long shrinkCost(Effect effect) {
    return 10;
  }

  @Override
  public Duration travel(Effect effect, Duration duration, BaselineTimings baseline) {
    return baseline.latency().plus(duration);
  }
}
