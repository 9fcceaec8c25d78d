package dev.faultline.workload;

import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.MultiPartOperationService;
import dev.faultline.service.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the reads that show whether the replicas of a quiescent system agree. */
public final class FinalReadPlan {
  /** Every client reads every key, unless that takes more reads than this. */
  private static final int MAX_READS = 1_000;

  private static final int MIN_READERS_PER_KEY = 2;

  private FinalReadPlan() {}

  /** Returns the reads of each client, which together cover all keys that may have been written. */
  public static List<List<Record>> of(Service service, List<Operation> history, int clients) {
    List<Record> reads =
        service.kinds().stream()
            .filter(Service.Kind::readsOnly)
            .limit(1)
            .flatMap(kind -> writes(service, history).map(write -> readOf(service, kind, write)))
            .distinct()
            .toList();
    int readers =
        Math.min(clients, Math.max(MIN_READERS_PER_KEY, MAX_READS / Math.max(1, reads.size())));
    List<List<Record>> plan = Stream.<List<Record>>generate(ArrayList::new).limit(clients).toList();
    for (int key = 0; key < reads.size(); key++) {
      for (int reader = 0; reader < readers; reader++) {
        // Neighbouring clients tend to share a region, so the readers are spread evenly.
        plan.get((key + reader * clients / readers) % clients).add(reads.get(key));
      }
    }
    return plan;
  }

  /** Returns whether a write may hide earlier ones, as a put does and an increment does not. */
  @SuppressWarnings("unchecked") // The model is that of the service's operations.
  static boolean mayReplaceValue(Service service, Record write) {
    return !(service.model().orElse(null) instanceof ReadWriteModel<?, ?, ?> model)
        || ((ReadWriteModel<?, Object, ?>) model)
            .accesses(write, Optional.empty()).stream().anyMatch(Access.Write.class::isInstance);
  }

  private static Record readOf(Service service, Service.Kind read, Record write) {
    return service instanceof MultiPartOperationService composite
        ? composite.readOf(write)
        : service.draw(read.name(), key(service, write), "none", "none");
  }

  private static Stream<Record> writes(Service service, List<Operation> history) {
    return history.stream()
        .filter(operation -> !(operation.outcome() instanceof Outcome.Failed))
        .map(Operation::operation)
        .filter(request -> !service.readsOnly(request));
  }

  /** Returns the key of an operation, or any text if the service has no keys. */
  private static String key(Service service, Record request) {
    return service.kind(request).fields().stream()
        .filter(Service.Field::isKey)
        .findFirst()
        .map(field -> service.fields(request).get(field.name()))
        .orElse("k1");
  }
}
