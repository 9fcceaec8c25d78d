package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Upgrade;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.simulation.Deployment;

/** Describes the {@code upgrade} fault. */
record UpgradeFaultDescriptor() implements FaultDescriptor<Upgrade> {
  @Override
  public String about() {
    return "Stops servers, and restarts them with the settings of system.upgrade when the fault ends.";
  }

  @Override
  public Codec<Upgrade> codec(FaultCodecs codecs) {
    return codecs.targetOnly(codecs.servers(), Upgrade::new, Upgrade::target);
  }

  @Override
  public Upgrade draw(FaultParameterSource parameters, SeededRandom random) {
    return new Upgrade(parameters.one(random));
  }

  @Override
  public long shrinkCost(Upgrade effect) {
    return 6;
  }

  @Override
  public boolean isSupported(Deployment<?> system, boolean upgradable) {
    return upgradable;
  }

  @Override
  public String whyNever(String protocol) {
    return "this fault needs system.upgrade, the configuration to upgrade to";
  }

  @Override
  public boolean isFrequent() {
    return true;
  }

  @Override
  public boolean stops(Upgrade effect) {
    return true;
  }
}
