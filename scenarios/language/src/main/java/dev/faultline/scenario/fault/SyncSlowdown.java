package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.fault.Target;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.time.Duration;
import tools.jackson.databind.node.ObjectNode;

/** The value of {@code sync} in a disk fault: a factor or a time. */
sealed interface SyncSlowdown {
  Effect on(Target target);

  record Factor(double factor) implements SyncSlowdown {
    @Override
    public Effect on(Target target) {
      return new Effect.SlowDisk(target, factor);
    }
  }

  record Time(Duration time) implements SyncSlowdown {
    @Override
    public Effect on(Target target) {
      return new SlowSyncs(target, time);
    }
  }

  /** Tells the two apart by their unit. */
  record ValueCodec() implements Codec<SyncSlowdown> {
    @Override
    public String what() {
      return Codecs.FACTOR.what() + ", or a time such as 7s";
    }

    @Override
    public SyncSlowdown read(Value value) {
      String text = value.scalar(this, Tree.Kind.TEXT);
      return text.endsWith("x")
          ? new Factor(Codecs.FACTOR.read(value))
          : new Time(Codecs.DURATION.read(value));
    }

    @Override
    public Tree write(SyncSlowdown value) {
      return switch (value) {
        case Factor(double factor) -> Codecs.FACTOR.write(factor);
        case Time(Duration time) -> Codecs.DURATION.write(time);
      };
    }

    @Override
    public ObjectNode schema(Schemas schemas) {
      return schemas.anyOf(Codecs.FACTOR, Codecs.DURATION);
    }
  }
}
