package dev.faultline.program.wire;

import java.util.List;

/** What a worker reads from its standard input. */
public sealed interface WorkerCommand
    permits WorkerRequest, WorkerCommand.RunAhead, WorkerCommand.EndRun {
  /**
   * Simulates the fault phase of a run in the worker, which answers with {@link ResponseBatch}es.
   *
   * @param plan the run's inputs, encoded separately because they may have classes of the libraries
   * @param libraries the jars and folders that the run's service needs and a worker lacks
   * @param limit the number of requests after which the simulation stops
   */
  record RunAhead(long run, String plan, List<String> libraries, long limit)
      implements WorkerCommand {
    public RunAhead limitedTo(long requests) {
      return new RunAhead(run, plan, libraries, requests);
    }
  }

  /** Destroys the processes of a run, and first stops its simulation. */
  record EndRun(long run) implements WorkerCommand {}
}
