package dev.faultline.program.main;

import dev.faultline.program.loader.ClassPath;
import dev.faultline.program.system.RunPlan;
import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WorkerCommand;
import dev.faultline.program.worker.ProcessTable;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Simulates the fault phase of a run in the worker, where an event needs no round trip. */
final class RunAheadSimulator {
  private final CommandPipe pipe;
  private final ProcessTable processes;
  private final Map<List<String>, ClassLoader> loaders = new HashMap<>();

  RunAheadSimulator(CommandPipe pipe, ProcessTable processes) {
    this.pipe = pipe;
    this.processes = processes;
  }

  /** Streams the responses of the run's processes, which stay alive afterwards. */
  void simulate(WorkerCommand.RunAhead command) throws IOException {
    StreamingProcessHost host = new StreamingProcessHost(command, processes::handle, pipe);
    Optional<String> exception = Optional.empty();
    try {
      ClassLoader loader = loaders.computeIfAbsent(command.libraries(), RunAheadSimulator::loader);
      RunPlan plan = (RunPlan) WireDecoder.fromText(command.plan(), loader);
      plan.start(loader, host).runFaultPhaseWhile(host::isStreaming);
    } catch (RuntimeException | LinkageError thrown) {
      // The command continues in lockstep, and reports the exception if its own run has it too.
      exception = Optional.of(thrown.toString());
    }
    host.finish(exception);
  }

  private static ClassLoader loader(List<String> libraries) {
    ClassLoader own = RunAheadSimulator.class.getClassLoader();
    return libraries.isEmpty()
        ? own
        : new URLClassLoader(libraries.stream().map(ClassPath::url).toArray(URL[]::new), own);
  }
}
