package dev.faultline.consistency;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The updates that make up a value: the relevant writes of Terry et al.
 *
 * @param base the last write that replaced the value; null for the initial value
 * @param additions the appends to it, in order, or the additions to a set
 */
record WritesObservedByRead(@Nullable WriteAccess base, List<WriteAccess> additions) {
  List<WriteAccess> all() {
    if (base == null) {
      return additions;
    }
    return additions.isEmpty()
        ? List.of(base)
        : Stream.concat(Stream.of(base), additions.stream()).toList();
  }

  /** Returns when the last of the updates was invoked. */
  long invoked() {
    long latest = base == null ? Long.MIN_VALUE : base.event().invoked();
    for (WriteAccess addition : additions) {
      latest = Math.max(latest, addition.event().invoked());
    }
    return latest;
  }

  /** Returns the {@linkplain KeyHistory#offset offsets} of the updates. */
  BitSet offsets() {
    BitSet offsets = new BitSet();
    all().forEach(update -> offsets.set(update.key().offset(update)));
    return offsets;
  }
}
