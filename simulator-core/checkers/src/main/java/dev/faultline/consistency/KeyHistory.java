package dev.faultline.consistency;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The updates and reads of one register or set. */
final class KeyHistory {
  final Object name;
  final @Nullable Object initial;

  /** By id, without gaps. */
  final List<WriteAccess> updates = new ArrayList<>();

  /** In the order of invocation. */
  final List<ReadAccess> reads = new ArrayList<>();

  KeyHistory(Object name, @Nullable Object initial) {
    this.name = name;
    this.initial = initial;
  }

  boolean isSet() {
    return !updates.isEmpty() && updates.getFirst().access() instanceof Access.Add;
  }

  /** Returns an update's index in {@link #updates}. */
  int offset(WriteAccess update) {
    return update.id() - firstId();
  }

  private int firstId() {
    return updates.isEmpty() ? 0 : updates.getFirst().id();
  }

  @Override
  public String toString() {
    return name.toString();
  }
}
