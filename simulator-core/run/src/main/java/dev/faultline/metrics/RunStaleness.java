package dev.faultline.metrics;

import dev.faultline.consistency.Staleness;
import dev.faultline.history.Operation;
import dev.faultline.service.CompositeService;
import dev.faultline.service.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Measures the staleness of the reads in the fault phase, after its warm-up. */
public record RunStaleness(Service service) {
  /** Returns whether the service's reads can be traced to its writes. */
  public boolean applies() {
    return measure(List.of(), 0, 0).isPresent();
  }

  /** Measures the reads that were scheduled between two virtual times, in nanoseconds. */
  public Optional<Staleness> measure(List<Operation> history, long from, long until) {
    Predicate<Operation> counts =
        each ->
            (each.intended() >= from && each.intended() < until)
                || !service.readsOnly(each.operation());
    List<Operation> counted = history.stream().filter(counts).toList();
    if (service instanceof CompositeService composite) {
      CompositeService.Parts parts = composite.decompose(counted);
      return Staleness.measure(parts.model(), parts.history());
    }
    return service.model().flatMap(model -> Staleness.measure(model, counted));
  }
}
