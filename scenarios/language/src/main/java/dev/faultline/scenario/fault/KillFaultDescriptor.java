package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Kill;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;

/** Describes the {@code kill} fault, which ends a process. */
record KillFaultDescriptor() implements FaultDescriptor<Kill> {
  @Override
  public String about() {
    return "Kills processes, whose machines then refuse connections; they restart when the fault ends.";
  }

  @Override
  public Codec<Kill> codec(FaultCodecs codecs) {
    return codecs.targetOnly(codecs.nodes(), Kill::new, Kill::target);
  }

  @Override
  public Kill draw(FaultParameterSource parameters, SeededRandom random) {
    return new Kill(parameters.anybody(random));
  }

  @Override
  public long shrinkCost(Kill effect) {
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
