package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.Luck;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Form;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * @deprecated Use {@link FaultDescriptor}.
 */
@Deprecated
record ForwardingTraits(FaultDescriptor<Effect> descriptor) implements Traits<Effect> {
  @Override
  public Form<Effect> form(FaultForms forms) {
    return Form.of(descriptor.codec(forms.codecs()));
  }

  @Override
  public Effect draw(Pool pool, Luck random) {
    return descriptor.draw(pool, random);
  }

  @Override
  public Effect draw(FaultParameterSource parameters, SeededRandom random) {
    return descriptor.draw(parameters, random);
  }

  @Override
  public String about() {
    return descriptor.about();
  }

  @Override
  public long strangeness(Effect effect) {
    return descriptor.strangeness(effect);
  }

  @Override
  public Stream<Effect> milder(Effect effect) {
    return descriptor.milder(effect);
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return descriptor.isPossible(system, upgradable);
  }

  @Override
  public String whyNever(String protocol) {
    return descriptor.whyNever(protocol);
  }

  @Override
  public boolean isFrequent() {
    return descriptor.isFrequent();
  }

  @Override
  public double brief() {
    return descriptor.brief();
  }

  @Override
  public boolean changesMembers() {
    return descriptor.changesMembers();
  }

  @Override
  public boolean stops(Effect effect) {
    return descriptor.stops(effect);
  }

  @Override
  public boolean isBorne(Effect effect, TimingAssumption assumed) {
    return descriptor.isBorne(effect, assumed);
  }

  @Override
  public Duration travel(Effect effect, Duration duration, Norm baseline) {
    return descriptor.travel(effect, duration, baseline);
  }

  @Override
  public Duration standstill(Effect effect, Duration duration, Norm baseline) {
    return descriptor.standstill(effect, duration, baseline);
  }
}
