package dev.faultline.program.worker;

import dev.faultline.program.loader.ClassPath;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.TcpSegment;
import dev.faultline.program.wire.UdpPacket;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import dev.faultline.trace.StructuralHash;
import java.util.ArrayList;
import java.util.List;

/**
 * A process that can move to a new class loader. A used loader may turn out to have another class
 * of a name that the process generates. The process is then run again from its start, unnoticed by
 * its node, because its requests decide all that it does.
 */
final class ReplayableProcess implements NodeProcess {

  /** A process whose requests exceed this moves to a new loader, where it needs no history. */
  private static final long MAX_HISTORY_BYTES = 64 << 20;

  private static final int BYTES_PER_REQUEST = 175;

  private final WorkerRequest start;
  private final ProcessInputEvent.Start input;
  private final ClassPath classPath;
  private final Runnable heartbeat;
  private final List<Exchange> history = new ArrayList<>();
  private long historyBytes;
  private GuestProcess process;
  private boolean hasLeaked;

  private record Exchange(WorkerRequest request, long responseDigest) {}

  ReplayableProcess(
      WorkerRequest start, ProcessInputEvent.Start input, ClassPath classPath, Runnable heartbeat) {
    this.start = start;
    this.input = input;
    this.classPath = classPath;
    this.heartbeat = heartbeat;
    this.process = new GuestProcess(start, input, classPath);
  }

  @Override
  public WorkerResponse handle(WorkerRequest request) {
    if (!process.loader().mayConflict()) {
      history.clear();
      return process.handle(request);
    }
    historyBytes += bytesOf(request);
    if (historyBytes <= MAX_HISTORY_BYTES) {
      WorkerResponse response = process.handle(request);
      if (!process.loader().hasConflict()) {
        history.add(new Exchange(request, digest(response)));
        return response;
      }
    }
    hasLeaked = !process.destroy();
    classPath.discardIdle(input.spec().entryPoint());
    process = new GuestProcess(start, input, classPath);
    heartbeat.run();
    history.forEach(this::replay);
    return process.handle(request);
  }

  private void replay(Exchange original) {
    if (digest(process.handle(original.request())) != original.responseDigest()) {
      throw new IllegalStateException(
          input.spec().entryPoint() + " behaved differently when it was repeated with new classes");
    }
    heartbeat.run();
  }

  /** Leaves out notices and coverage, which do not affect the simulated system. */
  private static long digest(WorkerResponse response) {
    List<ProcessOutputAction> effects =
        response.outputs().stream()
            .filter(output ->
                !(output instanceof ProcessOutputAction.Notice
                    || output instanceof ProcessOutputAction.Visited))
            .toList();
    return StructuralHash.of(new WorkerResponse(effects, response.wakeAt()));
  }

  private static int bytesOf(WorkerRequest request) {
    return BYTES_PER_REQUEST
        + switch (request.input()) {
          case ProcessInputEvent.Receive(String peer, TcpSegment.Data data) ->
              data.payload().length();
          case ProcessInputEvent.ReceiveUdp(String peer, UdpPacket.Datagram datagram) ->
              datagram.payload().length();
          case ProcessInputEvent.Invoke invoke -> invoke.operation().length();
          default -> 0;
        };
  }

  @Override
  public boolean destroy() {
    return process.destroy() && !hasLeaked;
  }
}
