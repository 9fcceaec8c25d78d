package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;

/** Describes the {@code clog} fault, which holds messages back. */
record ClogDescriptor() implements Traits<Effect.Clog> {
  @Override
  public String about() {
    return "Holds messages back and releases them in order at the end.";
  }

  @Override
  public Form<Effect.Clog> form(FaultForms forms) {
    return forms
        .between(EffectKeys.ClogKeys.class)
        .as(EffectKeys.ClogKeys::effect, EffectKeys.ClogKeys::of);
  }

  @Override
  public Effect.Clog draw(Pool pool, Luck luck) {
    return new Effect.Clog(pool.some(luck.at("from")), pool.some(luck.at("to")));
  }

  @Override
  public long strangeness(Effect.Clog effect) {
    return 10;
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return system.budget().timing().delay().isEmpty();
  }

  @Override
  public boolean isBorne(Effect.Clog effect, TimingAssumption reliedOn) {
    return reliedOn.delay().isEmpty();
  }

  @Override
  public Duration travel(Effect.Clog effect, Duration lasts, Norm norm) {
    return norm.latency().plus(lasts);
  }
}
