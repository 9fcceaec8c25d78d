package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import java.time.Duration;

/** Describes the {@code clog} fault, which holds messages back. */
record ClogDescriptor() implements DelayingFaultDescriptor<Effect.Clog> {
  @Override
  public String about() {
    return "Holds messages back and releases them in order when the fault ends.";
  }

  @Override
  public Form<Effect.Clog> form(FaultForms forms) {
    return forms
        .between(EffectKeys.ClogKeys.class)
        .as(EffectKeys.ClogKeys::effect, EffectKeys.ClogKeys::of);
  }

  @Override
  public Effect.Clog draw(Pool pool, Luck random) {
    return new Effect.Clog(pool.some(random.at("from")), pool.some(random.at("to")));
  }

  @Override
  public long strangeness(Effect.Clog effect) {
    return 10;
  }

  @Override
  public Duration travel(Effect.Clog effect, Duration lasts, Norm baseline) {
    return baseline.latency().plus(lasts);
  }
}
