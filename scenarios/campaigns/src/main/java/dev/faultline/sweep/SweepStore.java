package dev.faultline.sweep;

import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Stores the runs of a sweep, so that an interrupted sweep can resume. */
public interface SweepStore {
  SweepStore NONE = new SweepStore() {};

  /** Returns the stored runs by their keys. */
  default Map<String, RunSummary> open(Sweep sweep) throws IOException {
    return Map.of();
  }

  /** Returns the runs that remain to be done. */
  default List<Sweep.Run> left(Sweep sweep, Map<String, RunSummary> done) throws IOException {
    return sweep.runs().stream().filter(run -> !done.containsKey(run.key())).toList();
  }

  /** Stores a finished run. It is called from any thread. */
  default void keep(Sweep sweep, Sweep.Run run, RunSummary summary, RunResult result)
      throws IOException {}
}
