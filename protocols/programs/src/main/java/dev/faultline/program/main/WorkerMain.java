package dev.faultline.program.main;

import dev.faultline.program.wire.Heartbeat;
import dev.faultline.program.wire.WorkerCommand;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import dev.faultline.program.worker.ProcessTable;
import dev.faultline.program.worker.RealServerException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Answers requests from standard input until it ends. */
public final class WorkerMain {
  private final CommandPipe pipe =
      new CommandPipe(System.in, new FileOutputStream(FileDescriptor.out));
  private final ProcessTable processes = new ProcessTable(this::sendHeartbeat);
  private final RunAheadSimulator simulator = new RunAheadSimulator(pipe, processes);

  private WorkerMain() {}

  public static void main(String[] arguments) {
    // Only responses may go to standard output.
    System.setOut(System.err);
    try {
      new WorkerMain().serve();
    } catch (IOException commandEnded) {
      Runtime.getRuntime().halt(0);
    } catch (RealServerException e) {
      System.err.println(e.getMessage());
      Runtime.getRuntime().halt(RealServerException.EXIT_STATUS);
    } catch (RuntimeException | Error thrown) {
      thrown.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  private void sendHeartbeat() {
    try {
      pipe.write(new Heartbeat());
    } catch (IOException commandEnded) {
      throw new UncheckedIOException(commandEnded);
    }
  }

  private void serve() throws IOException {
    // An empty response says that the worker is ready.
    pipe.write(WorkerResponse.IDLE);
    while (true) {
      switch (pipe.read()) {
        case WorkerRequest request -> pipe.write(processes.handle(request));
        case WorkerCommand.RunAhead run -> simulator.simulate(run);
        case WorkerCommand.EndRun end -> pipe.write(processes.endRun(end.run()));
      }
    }
  }
}
