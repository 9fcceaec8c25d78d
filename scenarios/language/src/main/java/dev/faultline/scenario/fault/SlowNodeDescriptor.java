package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Slow;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;
import java.util.stream.Stream;

/** Describes the {@code slow} fault. */
record SlowNodeDescriptor() implements Traits<Slow> {
  @Override
  public String about() {
    return "Slows down the processing and disk syncs of servers.";
  }

  @Override
  public Form<Slow> form(FaultForms forms) {
    return forms
        .targeted(EffectKeys.Slow.class)
        .with("factor", Forms.FACTOR)
        .orElse("factor", 1.0)
        .orElse("by", Duration.ZERO)
        .as(EffectKeys.Slow::effect, EffectKeys.Slow::of);
  }

  @Override
  public Slow draw(Pool pool, Luck random) {
    return new Slow(
        pool.target(random), pool.factor(random.at("factor")), pool.time(1e-4, 0.3, random));
  }

  @Override
  public long strangeness(Slow effect) {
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
  public boolean isBorne(Slow effect, TimingAssumption assumed) {
    return assumed.pause().isEmpty();
  }

  @Override
  public Duration standstill(Slow effect, Duration lasts, Norm baseline) {
    return Norm.times(baseline.step(), effect.factor()).plus(effect.by());
  }
}
