package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Pause;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;

/** Describes the {@code pause} fault. */
record PauseFaultDescriptor() implements FaultDescriptor<Pause> {
  @Override
  public String about() {
    return "Pauses servers or clients; pending events run when they resume.";
  }

  @Override
  public Codec<Pause> codec(FaultCodecs codecs) {
    return codecs.targetOnly(codecs.nodes(), Pause::new, Pause::target);
  }

  @Override
  public Pause draw(FaultParameterSource parameters, SeededRandom random) {
    return new Pause(parameters.anybody(random));
  }

  @Override
  public long shrinkCost(Pause effect) {
    return 2;
  }

  @Override
  public boolean stops(Pause effect) {
    return true;
  }

  @Override
  public boolean isAlwaysTolerated(Pause effect, TimingAssumption assumed) {
    return assumed.pause().isEmpty();
  }

  @Override
  public Duration standstill(Pause effect, Duration duration, BaselineTimings baseline) {
    return duration;
  }
}
