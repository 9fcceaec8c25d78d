package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Kill;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;

/** Describes the {@code kill} fault, which ends a process. */
record KillDescriptor() implements Traits<Kill> {
  @Override
  public String about() {
    return "Kills processes, whose machines then refuse connections; they restart when the fault ends.";
  }

  @Override
  public Form<Kill> form(FaultForms forms) {
    return forms.targetOnly(forms.nodes(), Kill::new, Kill::target);
  }

  @Override
  public Kill draw(Pool pool, Luck random) {
    return new Kill(pool.anybody(random));
  }

  @Override
  public long strangeness(Kill effect) {
    return 1;
  }

  @Override
  public double brief() {
    return 0.7;
  }

  @Override
  public boolean stops(Kill effect) {
    return true;
  }
}
