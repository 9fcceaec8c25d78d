package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.RunMeasurements;
import java.util.List;
import java.util.function.Supplier;

/** Caches the analyses of a run that several gates and outputs need. */
public final class RunAnalyses {
  private RunAnalyses() {}

  static <T> T once(Class<T> type, Ending ending, Supplier<T> analyze) {
    List<Object> inputs = List.of(ending.faults(), ending.history(), ending.duration());
    return once(type, ending.readings(), inputs, analyze);
  }

  /** Runs the analysis, unless the last one of its type had equal inputs. */
  public static <T> T once(
      Class<T> type, RunMeasurements readings, List<Object> inputs, Supplier<T> analyze) {
    return readings.figures().map(run -> run.analysis(type, inputs, analyze)).orElseGet(analyze);
  }
}
