package dev.faultline.output.record;

import dev.faultline.reports.plot.ParallelTasks;
import java.io.IOException;
import java.util.Optional;

/** Writes files as one of several {@link ParallelTasks}. */
record FileTask(ParallelTasks.Task<Optional<IOException>> task) {
  interface Writer {
    void write() throws IOException;
  }

  static FileTask start(ParallelTasks tasks, Writer writer) {
    return new FileTask(
        tasks.start(() -> {
          try {
            writer.write();
            return Optional.empty();
          } catch (IOException e) {
            return Optional.of(e);
          }
        }));
  }

  /** Waits until the files are written, or throws what the writer threw. */
  void await() throws IOException {
    Optional<IOException> failure = task.get();
    if (failure.isPresent()) {
      throw failure.get();
    }
  }
}
