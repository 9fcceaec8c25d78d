package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import java.util.function.Consumer;

/**
 * @deprecated Use {@link TimerQueue}.
 */
@Deprecated
public final class Alarms<K> extends TimerQueue<K> {
  public Alarms(Context<?> context, String name, Consumer<K> action) {
    super(context, name, action);
  }
}
