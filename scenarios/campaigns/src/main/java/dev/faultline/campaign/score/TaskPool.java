package dev.faultline.campaign.score;

import dev.faultline.execution.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A thread pool for independent tasks, which reports their progress. */
final class TaskPool implements AutoCloseable {
  private final ExecutorService threads;
  private final Progress progress;
  private final int total;
  private final BooleanSupplier interruption;
  private int done;

  /**
   * Creates a pool of {@code jobs} threads.
   *
   * @param total the number of tasks that will be run, from which the progress is computed
   * @param interruption returns true when the caller wants to stop and take the partial result
   */
  TaskPool(int jobs, int total, Progress progress, BooleanSupplier interruption) {
    this.threads = Executors.newFixedThreadPool(jobs);
    this.progress = progress;
    this.total = total;
    this.interruption = interruption;
  }

  /** Runs the tasks, and returns their results in order, up to the first interrupted one. */
  <T> List<T> all(List<Supplier<T>> work) {
    List<Future<Optional<T>>> futures =
        work.stream().map(each -> threads.submit(() -> attempt(each))).toList();
    List<T> results = new ArrayList<>();
    for (Future<Optional<T>> future : futures) {
      Optional<T> result = resultOf(future);
      if (result.isEmpty()) {
        break;
      }
      results.add(result.get());
      progress.at((double) ++done / total);
    }
    return results;
  }

  private <T> Optional<T> attempt(Supplier<T> piece) {
    try {
      return interruption.getAsBoolean() ? Optional.empty() : Optional.of(piece.get());
    } catch (CancellationException interrupted) {
      return Optional.empty();
    }
  }

  private static <T> T resultOf(Future<T> future) {
    try {
      return future.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
