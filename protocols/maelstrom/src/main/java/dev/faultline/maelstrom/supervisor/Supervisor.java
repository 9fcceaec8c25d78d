package dev.faultline.maelstrom.supervisor;

import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.linux.ChildStarter;
import dev.faultline.maelstrom.linux.Descriptor;
import dev.faultline.maelstrom.linux.StandardPipes;
import dev.faultline.maelstrom.linux.SystemCallException;
import dev.faultline.maelstrom.linux.Tracee;
import dev.faultline.maelstrom.linux.Tracer;
import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.ProcessRequest;
import dev.faultline.maelstrom.process.ProcessResponse;
import dev.faultline.maelstrom.syscall.PrivateFiles;
import dev.faultline.maelstrom.syscall.SyscallDispatcher;
import java.util.List;

/** A node's program with everything that it holds. It belongs to the thread that traces it. */
final class Supervisor implements AutoCloseable {
  private static final int EVENTS_PER_MEMORY_CHECK = 256;

  private final Tracer tracer = new Tracer();
  private final PrivateFiles files = new PrivateFiles();
  private final LaunchSpec spec;
  private final StandardPipes pipes;
  private final Kernel kernel;

  private long events;

  Supervisor(LaunchSpec spec) {
    this.spec = spec;
    this.pipes = StandardPipes.open(tracer.libc());
    this.kernel = new Kernel(spec, tracer, pipes, owner -> new SyscallDispatcher(owner, files));
  }

  Kernel kernel() {
    return kernel;
  }

  ProcessResponse handle(ProcessRequest request) {
    if (events++ == 0) {
      start(request.seed());
    } else if (events % EVENTS_PER_MEMORY_CHECK == 0
        && kernel.processes().processes().stream()
            .anyMatch(
                process -> !process.hasEnded() && MemoryLimit.isExceededBy(process.realId()))) {
      return kernel.end(MemoryLimit.EXCEEDED);
    }
    return kernel.handle(request);
  }

  /**
   * Loads the program, without running it.
   *
   * @throws IllegalArgumentException if the program or this machine does not allow that
   */
  void start(long seed) {
    NodeEnvironment environment = new NodeEnvironment(spec.environment());
    List<String> command =
        Executable.resolve(spec.command(), spec.directory(), environment.searchPath());
    try {
      Tracee child = ChildStarter.spawn(tracer, pipes);
      ChildStarter.exec(tracer, child, command, environment.entries(), spec.directory());
      kernel.adopt(child, seed);
      // A machine can permit tracing and still refuse this.
      kernel.processes().processes().getFirst().descriptors().poll(0, Descriptor.POLLIN);
    } catch (SystemCallException e) {
      throw new IllegalArgumentException(StartDiagnosis.of(e, spec), e);
    }
  }

  @Override
  public void close() {
    try {
      tracer.killAll();
    } finally {
      kernel.close();
      pipes.close(tracer.libc());
      files.close();
    }
  }
}
