package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.Luck;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Form;

/**
 * @deprecated Use {@link FaultDescriptor}.
 */
@Deprecated
public interface Traits<E extends Effect> extends FaultDescriptor<E> {
  static Traits<Effect> of(Effect effect) {
    return FaultKind.of(effect).traits();
  }

  Form<E> form(FaultForms forms);

  @Override
  default Codec<E> codec(FaultCodecs codecs) {
    return form(new FaultForms(codecs));
  }

  E draw(Pool pool, Luck random);

  @Override
  default E draw(FaultParameterSource parameters, SeededRandom random) {
    return draw((Pool) parameters, new Luck(random));
  }
}
