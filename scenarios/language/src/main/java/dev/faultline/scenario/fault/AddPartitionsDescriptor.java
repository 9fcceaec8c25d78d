package dev.faultline.scenario.fault;

import dev.faultline.fault.AddPartitions;
import dev.faultline.scenario.form.Codec;

/** Describes the {@code addPartitions} fault. */
record AddPartitionsDescriptor() implements StatedFaultDescriptor<AddPartitions> {
  @Override
  public String about() {
    return "Admin command: raises the number of partitions of a topic.";
  }

  @Override
  public Codec<AddPartitions> codec(FaultCodecs codecs) {
    return codecs.all().record(AddPartitions.class);
  }
}
