package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.fault.ThreadStall;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.external.ExternalProcessConfig;

/** Describes the {@code stall} fault, which holds one thread of a program. */
record StallFaultDescriptor() implements FaultDescriptor<Effect> {

  @Override
  public String about() {
    return "Holds the thread of a program that has reached the fault's trigger, a call, while its other threads run.";
  }

  @Override
  public Codec<Effect> codec(FaultCodecs codecs) {
    return codecs.targetOnly(
        codecs.servers(),
        target -> new ThreadStall(target),
        effect -> ((ThreadStall) effect).target());
  }

  @Override
  public Effect draw(FaultParameterSource parameters, SeededRandom random) {
    return new ThreadStall(new Target.Reporter());
  }

  @Override
  public long shrinkCost(Effect effect) {
    return 0;
  }

  @Override
  public boolean isSupported(Deployment<?> system, boolean upgradable) {
    return system.capability(ExternalProcessConfig.class).isPresent();
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return system
        .capability(ExternalProcessConfig.class)
        .filter(ExternalProcessConfig::usesWorkerJvms)
        .isPresent();
  }

  @Override
  public String whyNever(String protocol) {
    return protocol
        + " has no Java threads, which this fault needs; to hold a whole node, use 'pause'";
  }
}
