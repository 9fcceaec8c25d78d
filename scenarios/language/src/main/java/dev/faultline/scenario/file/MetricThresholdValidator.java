package dev.faultline.scenario.file;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.MetricThresholdAlias;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.MetricThresholdCodec;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.MetricCollectorLookup;
import dev.faultline.values.MistypedAvailability;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;

/** Rejects gates on a figure that the system does not measure, and limits in the wrong unit. */
record MetricThresholdValidator(
    Scenario scenario, Deployment<?> system, Optional<Service> service) {
  /** Validates the scenario's checks, which were read from these values. */
  void refuse(List<Value> written) {
    for (int i = 0; i < written.size(); i++) {
      if (scenario.checks().get(i) instanceof Check.Limit(MetricThreshold gate)) {
        Value check = written.get(i);
        if (gate.alias().isPresent()) {
          validateAlias(gate, gate.alias().get(), check);
        } else {
          validate(gate, check.get(MetricThresholdCodec.KEY).orElseThrow());
        }
      }
    }
  }

  /** Returns the system's metrics in the namespace of a gate. */
  private List<Metric> metricsOf(MetricThreshold gate) {
    return MetricCollectorLookup.declared(
            system, scenario.extensions(), service, scenario.duration().toNanos())
        .stream()
        .filter(metric ->
            metric
                .alias()
                .map(MetricAlias::namespace)
                .equals(gate.alias().map(MetricThresholdAlias::key)))
        .toList();
  }

  private void validateAlias(MetricThreshold gate, MetricThresholdAlias alias, Value check) {
    List<Metric> metrics = metricsOf(gate);
    if (metrics.isEmpty()) {
      throw check.error(scenario.system().protocol() + " " + alias.absence());
    }
    refuseMistypedShare(
        gate,
        alias.limitWithKey(gate.key()).unit(),
        check.get(alias.key()).flatMap(limits -> limits.get(gate.key())).orElse(check));
    List<MetricThresholdAlias.SubjectKey> keys = alias.limitWithKey(gate.key()).subject();
    if (scenario.isStored() || keys.isEmpty()) {
      return; // Shrinking may have removed the subject, which leaves the gate undecided.
    }
    List<List<String>> subjects =
        metrics.stream()
            .filter(metric -> metric.key().equals(gate.metricKey()) && !metric.subject().isSystem())
            .map(metric -> metric.subject().names())
            .toList();
    if (subjects.isEmpty()) {
      throw check.error(
          gate.key()
              + " is measured for each "
              + keys.getFirst().key()
              + ", but the system has none");
    }
    for (int i = 0; i < gate.subject().size(); i++) {
      List<String> before = gate.subject().subList(0, i);
      List<String> known =
          subjects.stream()
              .filter(names -> names.subList(0, before.size()).equals(before))
              .map(names -> names.get(before.size()))
              .distinct()
              .toList();
      EnumCodec.of(known)
          .read(check.get(alias.key()).orElseThrow().get(keys.get(i).key()).orElseThrow());
    }
  }

  private void validate(MetricThreshold gate, Value written) {
    List<Metric> metrics = metricsOf(gate);
    boolean isMeasured =
        metrics.stream().anyMatch(metric -> metric.name().equals(gate.metricName()));
    if (scenario.isStored() && !isMeasured) {
      return; // Shrinking may have removed what is measured, which leaves the gate undecided.
    }
    if (metrics.stream().noneMatch(metric -> metric.key().equals(gate.key()))) {
      refuseIfAliased(gate, metrics.isEmpty(), written);
    }
    if (metrics.isEmpty()) {
      throw written.error(scenario.system().protocol() + " measures no figures of its own");
    }
    SequencedMap<String, List<Metric>> byKey = new LinkedHashMap<>();
    metrics.forEach(
        metric -> byKey.computeIfAbsent(metric.key(), key -> new ArrayList<>()).add(metric));
    List<Metric> named =
        new EnumCodec<>(byKey).read(new MetricThresholdCodec().figureKeys(written).getFirst());
    MetricUnit unit = withSubject(gate, named, written).unit();
    Value limits = written.get(gate.key()).orElseThrow();
    for (MetricLimit limit : gate.limits()) {
      limits
          .get(MetricThresholdCodec.keyOf(limit.comparison()))
          .orElse(limits)
          .checked(() -> limit.in(unit));
    }
    requireSatisfiable(gate.limits(), unit, limits);
    refuseMistypedShare(gate, unit, limits);
  }

  /**
   * Figures other than an availability may be small, as a probability of loss is. Of their limits,
   * only nines without an upper limit are taken for a mistake.
   */
  private void refuseMistypedShare(MetricThreshold gate, MetricUnit unit, Value written) {
    if (scenario.isStored()
        || unit != MetricUnit.SHARE
        || gate.limits().stream().anyMatch(MetricLimit::isUpper)) {
      return;
    }
    boolean isAvailability = gate.key().toLowerCase(Locale.ROOT).endsWith("availability");
    for (MetricLimit limit : gate.limits()) {
      Share share = new Share(Math.min(1, limit.in(unit)));
      if (isAvailability || MistypedAvailability.hasShiftedNines(share)) {
        SloGateValidator.refuseMistyped(share, written);
      }
    }
  }

  /**
   * Refuses a figure that only another gate limits, or any figure if other gates limit them all.
   */
  private void refuseIfAliased(MetricThreshold gate, boolean areAllAliased, Value written) {
    List<Metric> declared =
        MetricCollectorLookup.declared(
            system, scenario.extensions(), Optional.empty(), scenario.duration().toNanos());
    List<String> gates = new ArrayList<>();
    List<String> examples = new ArrayList<>();
    for (MetricThresholdAlias alias : MetricThresholdAlias.installed()) {
      List<Metric> own = declared.stream().filter(metric -> isLimitedBy(alias, metric)).toList();
      if (!own.isEmpty()) {
        gates.add(alias.key());
      }
      own.stream()
          .filter(metric -> metric.key().equals(gate.key()))
          .min(Comparator.comparing(metric -> !metric.subject().names().equals(gate.subject())))
          .map(metric -> MetricThreshold.yaml(metric, gate.limits().getFirst().toString()))
          .ifPresent(examples::add);
    }
    if (!examples.isEmpty()) {
      throw written.error(
          gate.key()
              + " must be limited with another gate, as in "
              + WordListFormatter.either(examples));
    }
    if (areAllAliased && !gates.isEmpty()) {
      throw written.error(
          "limit the figures of "
              + scenario.system().protocol()
              + " with the gate "
              + WordListFormatter.either(gates));
    }
  }

  private static boolean isLimitedBy(MetricThresholdAlias alias, Metric metric) {
    return metric.alias().map(MetricAlias::namespace).equals(Optional.of(alias.key()))
        && alias.limits().stream().anyMatch(limit -> limit.key().equals(metric.key()));
  }

  /** Returns the one of the metrics with the gate's key that is about its subject. */
  private static Metric withSubject(MetricThreshold gate, List<Metric> named, Value written) {
    List<String> known =
        named.stream()
            .map(Metric::subject)
            .filter(subject -> !subject.isSystem())
            .map(MetricSubject::toString)
            .toList();
    return named.stream()
        .filter(metric -> metric.subject().names().equals(gate.subject()))
        .findFirst()
        .orElseThrow(() -> {
          Optional<Value> of = written.get(MetricThresholdCodec.OF);
          if (of.isEmpty()) {
            String kind = named.getFirst().subject().kind();
            return written.error(
                gate.key()
                    + " is measured for each "
                    + kind
                    + "; name one, as in 'of: "
                    + known.getFirst()
                    + "'");
          }
          return known.isEmpty()
              ? of.get()
                  .error(gate.key() + " is measured only for the whole system; remove the key 'of'")
              : of.get().unknownWord(WordListFormatter.either(known), known);
        });
  }

  private static void requireSatisfiable(List<MetricLimit> limits, MetricUnit unit, Value written) {
    for (MetricLimit one : limits) {
      for (MetricLimit other : limits) {
        if (one.isUpper() != other.isUpper() && !one.admits(other.in(unit), unit)) {
          throw written.error(
              "the limits contradict each other: no value is " + one + " and " + other);
        }
      }
    }
  }
}
