package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;

/** Describes the {@code drain} fault, which evicts the pods of hosts. */
record DrainDescriptor() implements ContainerFaultDescriptor<Effect.Drain> {

  @Override
  public String about() {
    return "Cordons hosts and evicts their pods within the disruption budgets; the hosts are uncordoned when the fault ends.";
  }

  @Override
  public Form<Effect.Drain> form(FaultForms forms) {
    return forms.targetOnly(
        TargetCodec.hosts(forms.all()), Effect.Drain::new, Effect.Drain::target);
  }

  @Override
  public Effect.Drain draw(Pool pool, Luck random) {
    return new Effect.Drain(pool.target(random));
  }

  @Override
  public long strangeness(Effect.Drain effect) {
    return 3;
  }
}
