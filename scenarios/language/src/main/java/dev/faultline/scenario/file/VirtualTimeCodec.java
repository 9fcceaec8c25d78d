package dev.faultline.scenario.file;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a point in virtual time, which must be before {@code end} if that is present. */
record VirtualTimeCodec(Optional<Duration> end) implements Codec<Duration> {
  @Override
  public String what() {
    return "a time with a unit such as 10s";
  }

  @Override
  public Duration read(Value value) {
    Duration time = Codecs.DURATION.read(value);
    if (end.isPresent() && time.compareTo(end.get()) >= 0) {
      throw value.expected("a time before the end at " + Durations.format(end.get()));
    }
    return time;
  }

  @Override
  public Tree write(Duration value) {
    return Codecs.DURATION.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return Codecs.DURATION.schema(schemas);
  }
}
