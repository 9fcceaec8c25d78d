package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Stop;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import java.util.stream.Stream;

/** Describes the {@code stop} fault, a graceful shutdown. */
record StopDescriptor() implements Traits<Stop> {
  @Override
  public String about() {
    return "Asks processes to exit, and kills them after a grace period; they restart when the fault ends.";
  }

  @Override
  public Form<Stop> form(FaultForms forms) {
    return forms
        .all()
        .record(EffectKeys.Stop.class)
        .with("target", forms.nodes())
        .with("grace", Forms.LENGTH)
        .orElse("grace", Stop.USUAL_GRACE)
        .as(
            keys -> new Stop(keys.target(), keys.grace()),
            stop -> new EffectKeys.Stop(stop.target(), stop.grace()));
  }

  @Override
  public Stop draw(Pool pool, Luck random) {
    return new Stop(pool.anybody(random), pool.time(0.01, 3, random.at("grace")));
  }

  @Override
  public long strangeness(Stop effect) {
    return effect.grace().equals(Stop.USUAL_GRACE) ? 3 : 4;
  }

  @Override
  public Stream<Stop> milder(Stop effect) {
    return Stream.of(new Stop(effect.target(), Stop.USUAL_GRACE));
  }

  @Override
  public boolean stops(Stop effect) {
    return true;
  }
}
