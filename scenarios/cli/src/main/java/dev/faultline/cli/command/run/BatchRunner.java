package dev.faultline.cli.command.run;

import dev.faultline.campaign.SystemExitDetector;
import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.campaign.publish.JUnitXml;
import dev.faultline.cli.command.run.BatchLoader.Broken;
import dev.faultline.cli.command.run.BatchLoader.Entry;
import dev.faultline.cli.command.run.BatchLoader.Loaded;
import dev.faultline.diagnostic.Severity;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.OutOfMemoryReserve;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandFailureReporter;
import dev.faultline.output.support.CommandListener;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ParallelJobLimit;
import dev.faultline.scenario.Scenario;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;

/** Runs the scenarios of a batch in parallel, each as {@code run} runs it alone. */
final class BatchRunner {
  private static final long POLL_MILLIS = 50;

  /** How long interrupted scenarios may take to remove their partial files. */
  private static final long GRACE_SECONDS = 5;

  /** Runs the seeds of one scenario, and returns its exit code. */
  interface ScenarioRunner {
    int run(CliEnvironment own, Loaded entry, RunTestCases cases, Consumer<CompletedRun> onRun);
  }

  private final CliEnvironment environment;
  private final ScenarioRunner runner;

  /** Is held exclusively by a scenario that needs the whole heap. */
  private final ReadWriteLock heap = new ReentrantReadWriteLock(/* fair= */ true);

  BatchRunner(CliEnvironment environment, ScenarioRunner runner) {
    this.environment = environment;
    this.runner = runner;
  }

  /** Returns a result for each entry, and passes each to {@code onResult}, in their order. */
  List<BatchResult> run(List<Entry> entries, int jobs, Consumer<BatchResult> onResult) {
    List<Scenario> scenarios =
        entries.stream()
            .filter(Loaded.class::isInstance)
            .map(entry -> ((Loaded) entry).selected().scenario())
            .toList();
    int threads =
        ParallelJobLimit.apply(Math.min(jobs, entries.size()), scenarios, environment::warn);
    environment.interruption().listen();
    ExecutorService pool =
        Executors.newFixedThreadPool(
            threads, Thread.ofPlatform().name("scenario-", 1).daemon().factory());
    try {
      List<Future<Optional<BatchResult>>> futures =
          entries.stream().map(entry -> pool.submit(() -> run(entry, threads > 1))).toList();
      List<BatchResult> results = new ArrayList<>();
      for (int i = 0; i < entries.size(); i++) {
        Entry entry = entries.get(i);
        results.add(await(futures.get(i)).orElseGet(() -> unfinished(entry)));
        onResult.accept(results.getLast());
      }
      return results;
    } finally {
      stop(pool);
    }
  }

  private Optional<BatchResult> await(Future<Optional<BatchResult>> future) {
    while (future.isDone() || !environment.isCancelled()) {
      try {
        return future.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        // Look for Ctrl-C, and wait again.
      } catch (ExecutionException e) {
        throw WatchdogTaskRunner.unchecked(e.getCause() == null ? e : e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return Optional.empty();
  }

  private static void stop(ExecutorService pool) {
    pool.shutdownNow();
    try {
      var unused = pool.awaitTermination(GRACE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private BatchResult unfinished(Entry entry) {
    String message =
        environment.isCancelled()
            ? "not finished: the command was interrupted"
            : "not started: another scenario called System.exit";
    RunTestCases cases = new RunTestCases();
    cases.addError(message);
    return new BatchResult(cases.suite(entry.argument()), ExitCode.UNDECIDED, 0, "", "");
  }

  private Optional<BatchResult> run(Entry entry, boolean sharesHeap) {
    // After System.exit, the JVM leaves the command only the time to report.
    if (environment.isCancelled() || SystemExitDetector.isUnderWay()) {
      return Optional.empty();
    }
    Attempt first = new Attempt(entry);
    BatchResult result = first.run(heap.readLock());
    // A result must not depend on how much memory the other scenarios took.
    if (sharesHeap && first.lackedMemory && !environment.isCancelled()) {
      result = new Attempt(entry).run(heap.writeLock());
    }
    // Ctrl-C also reaches the processes of a scenario, which then fail.
    return environment.isCancelled() ? Optional.empty() : Optional.of(result);
  }

  /** One execution of a scenario, whose output is held back. */
  private final class Attempt {
    private final Entry entry;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final RunTestCases cases = new RunTestCases();
    private int warnings;
    private boolean lackedMemory;

    Attempt(Entry entry) {
      this.entry = entry;
    }

    BatchResult run(Lock lock) {
      CliEnvironment own =
          environment
              .silent(environment.interruption())
              .nested(
                  new PrintWriter(out),
                  new PrintWriter(err),
                  environment.interruption(),
                  new CommandListener() {
                    @Override
                    public boolean isCancelled() {
                      return environment.isCancelled();
                    }
                  });
      int code;
      lock.lock();
      try {
        code =
            switch (entry) {
              case Broken broken -> fail(broken.problem(), own);
              case Loaded loaded -> run(loaded, own);
            };
      } finally {
        lock.unlock();
      }
      JUnitXml.Suite suite = cases.suite(entry.argument());
      return new BatchResult(suite, code, warnings, out.toString(), err.toString());
    }

    private int run(Loaded loaded, CliEnvironment own) {
      own.files().addInput(loaded.selected().file());
      int code;
      try {
        code = runner.run(own, loaded, cases, this::inspect);
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError | LinkageError e) {
        code = fail(e, own);
      }
      // Either may mean that no memory was left for the results.
      lackedMemory |= code == ExitCode.INTERNAL_ERROR || own.files().isIncomplete();
      return ExitCode.afterWriting(code, own.files());
    }

    private void inspect(CompletedRun run) {
      if (OutOfMemoryReserve.isNeededAfter(run.result())) {
        lackedMemory = true;
      } else if (run.asExpected()) {
        warnings =
            Math.max(warnings, run.diagnosticsBesideProblems().with(Severity.WARNING).size());
      }
    }

    private int fail(Throwable problem, CliEnvironment own) {
      int start = err.getBuffer().length();
      int code = CommandFailureReporter.report(problem, own);
      cases.addError(err.getBuffer().substring(start).strip());
      return code;
    }
  }
}
