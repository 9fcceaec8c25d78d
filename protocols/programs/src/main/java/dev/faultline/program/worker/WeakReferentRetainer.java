package dev.faultline.program.worker;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the referents of a process's weak references reachable for as long as it could look at
 * them.
 */
final class WeakReferentRetainer {
  private final ReferenceQueue<Object> unreachable = new ReferenceQueue<>();
  private final List<Entry> entries = new ArrayList<>();
  private int released;

  private final class Entry extends WeakReference<Object> {
    @Nullable Object retained;

    Entry(Object reference, Object referent) {
      super(reference, unreachable);
      this.retained = referent;
    }
  }

  /** Must be called in a host section, because it creates a weak reference itself. */
  void add(Object reference, Object referent) {
    while (unreachable.poll() instanceof Entry entry) {
      entry.retained = null;
      released++;
    }
    if (released > entries.size() / 2) {
      entries.removeIf(entry -> entry.retained == null);
      released = 0;
    }
    entries.add(new Entry(reference, referent));
  }

  void clear() {
    entries.forEach(entry -> entry.retained = null);
    entries.clear();
  }
}
