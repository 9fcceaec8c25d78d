package dev.faultline.scenario.fault;

import dev.faultline.fault.PartitionNemesis;
import dev.faultline.scenario.form.Codec;
import dev.faultline.simulation.TimingAssumption;

/** Describes the {@code partitionNemesis} fault. */
record PartitionNemesisDescriptor() implements StatedFaultDescriptor<PartitionNemesis> {
  @Override
  public String about() {
    return "Partitions the servers in random shapes and heals them in turn, as Jepsen does.";
  }

  @Override
  public Codec<PartitionNemesis> codec(FaultCodecs codecs) {
    return codecs.all().record(PartitionNemesis.class);
  }

  @Override
  public boolean isAlwaysTolerated(PartitionNemesis effect, TimingAssumption assumed) {
    return assumed.delay().isEmpty();
  }
}
