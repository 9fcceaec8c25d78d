package dev.faultline.spark;

import dev.faultline.spark.shared.RemoteTaskRunner;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.spark.FutureAction;
import org.apache.spark.SparkContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.jspecify.annotations.Nullable;
import scala.Function2;
import scala.concurrent.ExecutionContext;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/** Runs each request as a Spark task, and each list of requests as a job. */
final class SparkTaskRunner implements RemoteTaskRunner {
  /** Spark has no exception type for a job whose task lost its executor on every attempt. */
  private static final String EXECUTOR_LOST = "ExecutorLostFailure";

  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final SparkSettings settings;
  private final List<String> archives = new ArrayList<>();
  private @Nullable SparkContext context;
  private long lastPoll;
  private long pollsWithoutExecutor;

  SparkTaskRunner(SparkSettings settings) {
    this.settings = settings;
  }

  @Override
  public void connect() throws IOException {
    FutureTask<SparkContext> starting = new FutureTask<>(() -> new SparkContext(settings.conf()));
    Thread thread = new Thread(starting, "connection to Spark");
    thread.setContextClassLoader(SparkTaskRunner.class.getClassLoader());
    thread.setDaemon(true);
    thread.start();
    try {
      context = starting.get(settings.timeout().toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new IOException(master() + " did not answer" + withinTimeout(), e);
    } catch (ExecutionException e) {
      throw new IOException("cannot connect to " + master() + ": " + reason(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    lastPoll = System.nanoTime();
  }

  @Override
  public void ship(Path zip) throws IOException {
    call(spark -> {
      spark.addFile(zip.toAbsolutePath().toString());
      return archives.add(zip.getFileName().toString());
    });
  }

  @Override
  public int slots() throws IOException {
    // Polls are counted, not time, because idle executors may be released between campaigns.
    if (System.nanoTime() - lastPoll > POLL_NANOS) {
      lastPoll = System.nanoTime();
      // Spark lists the driver as an executor.
      if (call(spark -> spark.isLocal() || spark.statusTracker().getExecutorInfos().length > 1)) {
        pollsWithoutExecutor = 0;
      } else if (++pollsWithoutExecutor * POLL_NANOS >= settings.timeout().toNanos()) {
        throw new IOException(master() + " provided no executor" + withinTimeout());
      }
    }
    return call(SparkContext::defaultParallelism);
  }

  @Override
  public void submit(List<Request> requests, BiConsumer<Integer, Reply> replies)
      throws IOException {
    List<Object> partitions = new ArrayList<>(IntStream.range(0, requests.size()).boxed().toList());
    Set<Object> unanswered = ConcurrentHashMap.newKeySet();
    unanswered.addAll(partitions);
    Function2<Object, Reply, BoxedUnit> answer =
        (partition, reply) -> {
          if (unanswered.remove(partition)) {
            replies.accept((Integer) partition, reply);
          }
          return BoxedUnit.UNIT;
        };
    FutureAction<BoxedUnit> job =
        call(spark ->
            spark.submitJob(
                new JavaSparkContext(spark).parallelize(requests, requests.size()).rdd(),
                new WorkerRequestTask(List.copyOf(archives), settings.javaOptions()),
                CollectionConverters.asScala(partitions).toSeq(),
                answer,
                () -> BoxedUnit.UNIT));
    job.onComplete(
        end -> {
          if (end.isFailure()) {
            Reply failure = failure(end.failed().get());
            partitions.forEach(partition -> answer.apply(partition, failure));
          }
          return BoxedUnit.UNIT;
        },
        ExecutionContext.global());
  }

  private static Reply failure(Throwable thrown) {
    return String.valueOf(thrown.getMessage()).contains(EXECUTOR_LOST)
        ? new Reply(Status.EXECUTOR_LOST, "its executor was lost")
        : new Reply(Status.FAILED, reason(thrown));
  }

  @Override
  public void cancelAll() {
    if (context != null && !context.isStopped()) {
      context.cancelAllJobs();
    }
  }

  @Override
  public void close() {
    if (context != null) {
      Thread.currentThread().setContextClassLoader(SparkTaskRunner.class.getClassLoader());
      context.stop();
    }
  }

  /** Calls Spark, which looks for classes with the thread's context class loader. */
  private <T> T call(Function<SparkContext, T> action) throws IOException {
    SparkContext spark = Objects.requireNonNull(context);
    Thread thread = Thread.currentThread();
    ClassLoader faultline = thread.getContextClassLoader();
    thread.setContextClassLoader(SparkTaskRunner.class.getClassLoader());
    try {
      if (!spark.isStopped()) {
        return action.apply(spark);
      }
    } catch (RuntimeException e) {
      if (!spark.isStopped()) {
        throw e;
      }
    } finally {
      thread.setContextClassLoader(faultline);
    }
    throw new IOException(master() + " does not answer, or has ended the application");
  }

  private String master() {
    return "the Spark master " + settings.conf().get("spark.master", "");
  }

  private String withinTimeout() {
    return " within " + settings.timeout().toSeconds() + " s (" + SparkSettings.TIMEOUT + ")";
  }

  /** Returns the first line of the innermost message; the outer ones only locate the task. */
  private static String reason(Throwable thrown) {
    Throwable cause = thrown.getCause();
    if (cause != null) {
      return reason(cause);
    }
    String message = thrown.getMessage();
    return message == null ? thrown.toString() : message.lines().findFirst().orElse("");
  }
}
