package dev.faultline.scenario;

import dev.faultline.figures.MetricUnit;
import dev.faultline.metrics.FigureLimit;
import dev.faultline.metrics.FigureThreshold;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.Value;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Meters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Rejects gates on a figure that the system does not measure, and limits in the wrong unit. */
record FigureGateValidator(Scenario scenario, Deployment<?> system) {
  /** Validates the scenario's checks, which were read from these values. */
  void refuse(List<Value> written) {
    for (int i = 0; i < written.size(); i++) {
      if (scenario.checks().get(i) instanceof Check.Limit(FigureThreshold gate)) {
        validate(gate, written.get(i).get(FigureThresholdCodec.KEY).orElseThrow());
      }
    }
  }

  private void validate(FigureThreshold gate, Value written) {
    SequencedMap<String, MetricUnit> units = new LinkedHashMap<>();
    Meters.of(system, scenario.extensions(), 0, scenario.duration().toNanos())
        .ifPresent(
            meter -> meter.figures().forEach(figure -> units.put(figure.key(), figure.unit())));
    if (scenario.isStored() && !units.containsKey(gate.key())) {
      return; // Shrinking may have removed what is measured, which leaves the gate undecided.
    }
    if (units.isEmpty()) {
      throw written.error(scenario.system().protocol() + " measures no figures of its own");
    }
    MetricUnit unit =
        new EnumCodec<>(units).read(written.keys(new FigureThresholdCodec()).getFirst());
    Value limits = written.get(gate.key()).orElseThrow();
    for (FigureLimit limit : gate.limits()) {
      limits
          .get(FigureThresholdCodec.keyOf(limit.comparison()))
          .orElse(limits)
          .checked(() -> limit.in(unit));
    }
    requireSatisfiable(gate.limits(), unit, limits);
  }

  private static void requireSatisfiable(List<FigureLimit> limits, MetricUnit unit, Value written) {
    for (FigureLimit one : limits) {
      for (FigureLimit other : limits) {
        if (one.isUpper() != other.isUpper() && !one.admits(other.in(unit), unit)) {
          throw written.error("no value is " + one + " and " + other);
        }
      }
    }
  }
}
