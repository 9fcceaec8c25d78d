package dev.faultline.maelstrom.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.kernel.TracedThread;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.ProcessOutput;
import dev.faultline.maelstrom.process.ProcessRequest;
import dev.faultline.maelstrom.process.ProcessResponse;
import dev.faultline.values.Share;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs one program under the supervisor, with lines of input at given times. */
final class ProcessRun {
  static final long EPOCH_SECONDS = 1_700_000_000;

  private static final String PYTHON =
      Files.exists(Path.of("/usr/bin/python3")) ? "/usr/bin/python3" : "python3";
  private static final String IMPORTS = "import os, select, signal, sys, threading, time\n";

  private final List<String> command;
  private final TreeMap<Long, String> inputs = new TreeMap<>();
  private Path directory = Path.of("").toAbsolutePath();
  private Map<String, String> environment = Map.of();
  private int processNumber;
  private Share preemption = Share.NONE;
  private long seed = 1;

  /** An output, and the time of the event that returned it. */
  record Timed(Duration time, ProcessOutput output) {}

  record Result(List<Timed> outputs, int events) {
    List<String> stdout() {
      return outputs.stream()
          .flatMap(timed ->
              timed.output() instanceof ProcessOutput.Stdout(String line)
                  ? Stream.of(line)
                  : Stream.empty())
          .toList();
    }

    /** Returns standard output, provided that the program has exited with status 0. */
    List<String> printed() {
      assertThat(end()).as("%s", outputs).isEqualTo(exited(0));
      return stdout();
    }

    Duration timeOf(String line) {
      return outputs.stream()
          .filter(timed -> timed.output().equals(new ProcessOutput.Stdout(line)))
          .findFirst()
          .orElseThrow(() -> new AssertionError("no line " + line + " in " + outputs))
          .time();
    }

    ProcessOutput end() {
      return outputs.getLast().output();
    }
  }

  ProcessRun(String... command) {
    this.command = List.of(command);
  }

  static ProcessRun python(String script) {
    return new ProcessRun(PYTHON, "-u", "-S", "-c", IMPORTS + script);
  }

  static ProcessRun shell(String script) {
    return new ProcessRun("/bin/sh", "-c", script);
  }

  static ProcessOutput.Ended exited(int status) {
    return new ProcessOutput.Ended(EndCause.EXIT, "exited with status " + status);
  }

  ProcessRun input(Duration time, String line) {
    inputs.put(time.toNanos(), line);
    return this;
  }

  ProcessRun in(Path folder) {
    directory = folder;
    return this;
  }

  ProcessRun environment(Map<String, String> variables) {
    environment = variables;
    return this;
  }

  ProcessRun processNumber(int number) {
    processNumber = number;
    return this;
  }

  ProcessRun preemption(double share) {
    preemption = new Share(share);
    return this;
  }

  ProcessRun seed(long value) {
    seed = value;
    return this;
  }

  LaunchSpec spec() {
    return new LaunchSpec(
        command, directory, environment, processNumber, 3, preemption, Duration.ofMillis(5));
  }

  /** Runs until the program has ended or waits for input that never comes, for up to a day. */
  Result run() {
    try (SupervisedProcess process = new SupervisedProcess(spec())) {
      return run(process::handle);
    }
  }

  /** Runs while the supervisor looks for spin loops all the time. */
  Result runProbed() {
    try (SupervisedProcess process = new SupervisedProcess(spec());
        ScheduledExecutorService prober = Executors.newSingleThreadScheduledExecutor()) {
      return run(request -> {
        ProcessResponse response = process.handle(request);
        // Probing the start of a runtime would take long.
        if (request.nanoTime() == 0) {
          var unused = prober.scheduleWithFixedDelay(process::probe, 0, 5, TimeUnit.MILLISECONDS);
        }
        return response;
      });
    }
  }

  /**
   * Runs with a probe pending for each thread at the start of each event, as if it had come just
   * after the thread blocked. A real probe rarely hits that moment.
   */
  Result runWithPendingProbes() {
    try (Supervisor supervisor = new Supervisor(spec())) {
      Kernel kernel = supervisor.kernel();
      return run(request -> {
        for (TracedThread thread : kernel.processes().threads()) {
          Errno.check(
              kernel.libc().syscall(Syscall.TKILL, thread.tracee().realId(), Signals.SIGSTOP),
              "tkill");
        }
        return supervisor.handle(request);
      });
    }
  }

  private Result run(Function<ProcessRequest, ProcessResponse> process) {
    SplittableRandom seeds = new SplittableRandom(seed);
    TreeMap<Long, String> pending = new TreeMap<>(inputs);
    List<Timed> outputs = new ArrayList<>();
    int events = 0;
    for (long now = 0; now < Duration.ofDays(1).toNanos(); events++) {
      long wallClock = Duration.ofSeconds(EPOCH_SECONDS, now).toNanos();
      Optional<String> line = Optional.ofNullable(pending.remove(now));
      ProcessResponse response =
          process.apply(new ProcessRequest(now, wallClock, seeds.nextLong(), line));
      for (ProcessOutput output : response.outputs()) {
        outputs.add(new Timed(Duration.ofNanos(now), output));
        if (output instanceof ProcessOutput.Ended) {
          return new Result(outputs, events);
        }
      }
      long nextInput = pending.isEmpty() ? Long.MAX_VALUE : pending.firstKey();
      now = Math.min(nextInput, response.wakeAt().orElse(Long.MAX_VALUE));
    }
    return new Result(outputs, events);
  }
}
