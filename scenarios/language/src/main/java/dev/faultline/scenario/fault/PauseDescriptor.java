package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Pause;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;

/** Describes the {@code pause} fault. */
record PauseDescriptor() implements Traits<Pause> {
  @Override
  public String about() {
    return "Pauses servers or clients; pending events run when they resume.";
  }

  @Override
  public Form<Pause> form(FaultForms forms) {
    return forms.targetOnly(forms.nodes(), Pause::new, Pause::target);
  }

  @Override
  public Pause draw(Pool pool, Luck random) {
    return new Pause(pool.anybody(random));
  }

  @Override
  public long strangeness(Pause effect) {
    return 2;
  }

  @Override
  public boolean stops(Pause effect) {
    return true;
  }

  @Override
  public boolean isBorne(Pause effect, TimingAssumption assumed) {
    return assumed.pause().isEmpty();
  }

  @Override
  public Duration standstill(Pause effect, Duration lasts, Norm baseline) {
    return lasts;
  }
}
