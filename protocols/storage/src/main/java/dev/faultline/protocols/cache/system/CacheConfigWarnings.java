package dev.faultline.protocols.cache.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.cache.CacheConfig;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Share;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the cache's settings and flaws that cannot work with a run's nodes or workload. */
record CacheConfigWarnings(CacheConfig config, RunSettings run) {
  Stream<InactiveSetting> inactiveSettings() {
    return Stream.of(
            unless(config.leases().isPresent(), "cache.leases", "M01"),
            unless(
                CacheLayerFactory.TIER.among(run.nodes()).size() > 1,
                "two cache nodes or more",
                "cache.ejectFor"),
            unless(
                run.workload().filter(this::writes).isPresent(),
                "a workload that writes",
                "cache.strategy",
                "cache.invalidationDelay",
                "cache.invalidationRetries"),
            unless(
                run.workload().filter(this::readsMayOverlap).isPresent(),
                "clients with several open operations, such as workload.open: 10",
                "cache.coalescing"))
        .flatMap(Function.identity());
  }

  List<ConfigProblem> misfits() {
    return run.workload().stream()
        .filter(load -> load.timeout().compareTo(config.timeout()) <= 0)
        .map(load ->
            new ConfigProblem(
                "cache.timeout",
                "it is not below workload.timeout, so reads of a silent cache node time out instead of going to the database",
                /* refused= */ false))
        .toList();
  }

  private boolean writes(WorkloadSettings load) {
    Service service = ServiceRegistry.named(load.service(), CacheConfigWarnings.class);
    if (!run.operations().isEmpty()) {
      return run.operations().stream().anyMatch(each -> !service.readsOnly(each.operation()));
    }
    return service.kinds().stream()
        .filter(kind -> !kind.readsOnly())
        .anyMatch(kind -> load.mix().getOrDefault(kind.name(), Share.NONE).value() > 0);
  }

  /** A recomputation goes on after its read has timed out, so the next read can join it. */
  private boolean readsMayOverlap(WorkloadSettings load) {
    boolean isOneLoopEach = run.operations().isEmpty() && load.closedLoops() == load.clients();
    return (load.allowsSeveralOpen() && !isOneLoopEach)
        || config.recomputeTime().longest().compareTo(load.timeout()) >= 0;
  }
}
