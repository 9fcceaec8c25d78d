package dev.faultline.calibration;

import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** A system, and what theory says of it. */
record Experiment(String name, Rig rig, List<Prediction> predictions) {
  /**
   * One number.
   *
   * @param tolerance how far from it the mean of all seeds may be, in its own unit
   */
  record Prediction(
      String what,
      String formula,
      double expected,
      double tolerance,
      ToDoubleFunction<RunResult> measure) {
    /** One that may be missed by 5 %. */
    Prediction(String what, String formula, double expected, ToDoubleFunction<RunResult> measure) {
      this(what, formula, expected, 0.05 * expected, measure);
    }
  }

  Experiment(String name, Rig rig, Prediction... predictions) {
    this(name, rig, List.of(predictions));
  }

  /** The same with more that is said of it. */
  Experiment and(Stream<Prediction> more) {
    return new Experiment(name, rig, Stream.concat(predictions.stream(), more).toList());
  }

  @Override
  public String toString() {
    return name + ", ρ = " + rig.load();
  }
}
