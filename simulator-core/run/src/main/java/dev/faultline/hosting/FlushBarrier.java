package dev.faultline.hosting;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Emulates blocking syncs by holding back a program's output until earlier syncs complete. */
final class FlushBarrier {
  /** The oldest incomplete flush and all later ones, in order. */
  private final Deque<Flush> open = new ArrayDeque<>();

  private static final class Flush {
    /** The output, such as message sends, that was produced between this flush and the next. */
    private final List<Runnable> effects = new ArrayList<>();

    private boolean isComplete;
  }

  /** Starts a flush, which completes when {@code sync} runs the callback that it is given. */
  void flush(Consumer<Runnable> sync) {
    Flush flush = new Flush();
    open.add(flush);
    sync.accept(() -> {
      flush.isComplete = true;
      release();
    });
  }

  private void release() {
    while (!open.isEmpty() && open.getFirst().isComplete) {
      open.remove().effects.forEach(Runnable::run);
    }
  }

  /** Runs an externally visible action once all earlier flushes have completed. */
  void afterFlushes(Runnable effect) {
    if (open.isEmpty()) {
      effect.run();
    } else {
      open.getLast().effects.add(effect);
    }
  }
}
