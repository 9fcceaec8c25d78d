package dev.faultline.program.worker;

import dev.faultline.program.loader.ClassPath;
import dev.faultline.program.rewrite.Probes;
import dev.faultline.program.wire.OwnPackages;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The live processes of a worker, by their ids. */
public final class ProcessTable {
  private final HeapTrimmer heap = new HeapTrimmer();
  private final Map<Long, NodeProcess> processes = new HashMap<>();
  private final Map<Code, ClassPath> classPaths = new HashMap<>();

  private final Runnable heartbeat;
  private final RealServers servers;

  private record Code(List<String> classPath, OwnPackages own, Probes probes) {}

  /**
   * Creates an empty table.
   *
   * @param heartbeat is called while one request takes long without being stuck
   */
  public ProcessTable(Runnable heartbeat) {
    this.heartbeat = heartbeat;
    this.servers = new RealServers(heartbeat);
  }

  /** Passes an event to its process, which {@code Start} creates and {@code Destroy} removes. */
  public WorkerResponse handle(WorkerRequest request) {
    if (request.input() instanceof ProcessInputEvent.Start start) {
      if (processes.isEmpty()) {
        heap.trim();
      }
      processes.put(
          request.process(),
          start.spec().realServer().isPresent()
              ? new RealServerProcess(servers, request, start)
              : new ReplayableProcess(
                  request,
                  start,
                  classPath(start.spec(), request.watch().isProfiling()),
                  heartbeat));
    }
    if (request.input() instanceof ProcessInputEvent.Destroy) {
      return destroy(List.of(request.process()));
    }
    return Objects.requireNonNull(processes.get(request.process())).handle(request);
  }

  /** Coverage probes cost time, but less than loading and compiling a campaign's classes again. */
  private ClassPath classPath(ProcessSpec spec, boolean isProfiling) {
    Code covered = new Code(spec.classPath(), spec.ownPackages(), Probes.SWITCH_POINTS_AND_BLOCKS);
    return classPaths.computeIfAbsent(
        isProfiling || classPaths.containsKey(covered)
            ? covered
            : new Code(spec.classPath(), spec.ownPackages(), Probes.SWITCH_POINTS),
        code -> new ClassPath(code.classPath(), code.own(), code.probes()));
  }

  /** Destroys the processes that a run has left. */
  public WorkerResponse endRun(long run) {
    WorkerResponse response =
        destroy(
            processes.keySet().stream()
                .filter(id -> WorkerRequest.runOf(id) == run)
                .sorted()
                .toList());
    servers.endRun(run);
    return response;
  }

  private WorkerResponse destroy(List<Long> ids) {
    boolean isClean = true;
    for (long id : ids) {
      isClean &= Objects.requireNonNull(processes.remove(id)).destroy();
    }
    return isClean ? WorkerResponse.IDLE : WorkerResponse.LEAK;
  }
}
