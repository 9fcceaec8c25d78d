package dev.faultline.protocols.services.system;

import dev.faultline.protocols.services.config.Cpu;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.config.Slo;
import dev.faultline.protocols.services.monitoring.Prometheus;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.values.Durations;
import dev.faultline.values.MistypedAvailability;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Warns of values that are valid but probably not what was meant, whatever the run. */
final class SuspiciousValueWarnings {

  private SuspiciousValueWarnings() {}

  /** Returns a suffix for the message about an amount that is more likely to be millicores. */
  static String millicoresHint(Cpu cpu) {
    return cpu.millicores() >= 50_000 && cpu.millicores() % 1000 == 0
        ? "; did you mean " + cpu + "m?"
        : "";
  }

  /** Kubernetes reads {@code 512} as bytes and {@code 512m} as thousandths of a byte. */
  static void addBytesOfMemory(ResolvedService service, List<ConfigProblem> misfits) {
    long bytes = service.spec().pod().resources().memoryRequest();
    if (bytes > 0 && bytes < 100_000) {
      misfits.add(
          new ConfigProblem(
              path(service) + ".resources",
              "a pod requests only " + bytes + " B of memory; write mebibytes as in 512Mi",
              false));
    }
  }

  /**
   * Under {@code resources}, {@code 5m} means millicores, so users write it for an endpoint too.
   */
  static void addMinutesOfCpu(ResolvedService service, List<ConfigProblem> misfits) {
    service
        .spec()
        .endpoints()
        .forEach((name, endpoint) -> {
          if (endpoint.cpu() instanceof Distribution.Constant(Duration time)
              && !service.spec().process().onStart().equals(Optional.of(name))
              && time.toSeconds() >= 60
              && time.toSecondsPart() == 0) {
            misfits.add(
                new ConfigProblem(
                    path(service) + ".endpoints." + name + ".cpu",
                    "each request takes "
                        + NumberFormats.count(time.toMinutes(), "minute")
                        + " of CPU time; m means minutes here, and ms milliseconds",
                    false));
          }
        });
  }

  static void addReplicasOutsideAutoscaler(ResolvedService service, List<ConfigProblem> misfits) {
    int replicas = service.spec().replicas();
    service
        .spec()
        .autoscaler()
        .filter(scaler ->
            replicas > 0 && (replicas < scaler.lowestReplicas() || replicas > scaler.maxReplicas()))
        .ifPresent(scaler ->
            misfits.add(
                new ConfigProblem(
                    path(service) + ".replicas",
                    "the run starts with "
                        + NumberFormats.count(replicas, "pod")
                        + ", not with "
                        + (replicas < scaler.lowestReplicas() ? "minReplicas" : "maxReplicas")
                        + "; from its first check, within 15 s, the autoscaler keeps "
                        + scaler.lowestReplicas()
                        + " to "
                        + scaler.maxReplicas()
                        + " pods. Set replicas too, to start in that range",
                    false)));
  }

  static void addShortWindows(MonitoringSpec monitoring, List<ConfigProblem> misfits) {
    Duration twoScrapes = monitoring.scrapeInterval().multipliedBy(2);
    String problem =
        "a window shorter than two scrape intervals, "
            + Durations.format(twoScrapes)
            + ", often has fewer than two samples and so no value";
    monitoring
        .alerts()
        .forEach((name, rule) -> {
          if (rule.metric().isOfRequests() && rule.windows().getLast().compareTo(twoScrapes) < 0) {
            String key = rule.shortWindow().isPresent() ? ".shortWindow" : ".window";
            misfits.add(new ConfigProblem("monitoring.alerts." + name + key, problem, false));
          }
        });
    if (monitoring.slo().isPresent() && twoScrapes.compareTo(Duration.ofMinutes(5)) > 0) {
      misfits.add(new ConfigProblem("monitoring.slo", problem, false));
    }
  }

  static void addLowObjective(MonitoringSpec monitoring, List<ConfigProblem> misfits) {
    Optional<String> mistyped =
        monitoring.slo().map(Slo::objective).flatMap(MistypedAvailability::ofObjective);
    if (mistyped.isPresent()) {
      misfits.add(new ConfigProblem("monitoring.slo", mistyped.get(), true));
    } else if (monitoring
        .slo()
        .filter(slo -> Prometheus.FAST_BURN_RATE * (1 - slo.objective().value()) >= 1)
        .isPresent()) {
      misfits.add(
          new ConfigProblem(
              "monitoring.slo",
              "with so low an objective, even a total outage cannot fire the alert slo/FastBurn",
              false));
    }
  }

  static String path(ResolvedService service) {
    return "services." + service.name();
  }
}
