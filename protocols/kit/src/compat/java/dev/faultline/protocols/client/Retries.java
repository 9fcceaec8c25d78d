package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import dev.faultline.values.DurationRange;
import java.util.function.Consumer;

/**
 * @deprecated Use {@link RequestRetrier}.
 */
@Deprecated
public final class Retries<K> extends RequestRetrier<K> {
  public Retries(Context<?> context, String name, DurationRange backoffRange, Consumer<K> ask) {
    super(context, name, backoffRange, ask);
  }
}
