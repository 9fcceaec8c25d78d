package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import java.time.Duration;

/** Describes the {@code clog} fault, which holds messages back. */
record ClogFaultDescriptor() implements DelayingFaultDescriptor<Effect.Clog> {
  @Override
  public String about() {
    return "Holds messages back and releases them in order when the fault ends.";
  }

  @Override
  public Codec<Effect.Clog> codec(FaultCodecs codecs) {
    return codecs
        .between(EffectKeys.ClogKeys.class)
        .as(EffectKeys.ClogKeys::effect, EffectKeys.ClogKeys::of);
  }

  @Override
  public Effect.Clog draw(FaultParameterSource parameters, SeededRandom random) {
    return new Effect.Clog(parameters.some(random.at("from")), parameters.some(random.at("to")));
  }

  @Override
  public long strangeness(Effect.Clog effect) {
    return 10;
  }

  @Override
  public Duration travel(Effect.Clog effect, Duration duration, Norm baseline) {
    return baseline.latency().plus(duration);
  }
}
