package dev.faultline.maelstrom.workload.linkv;

import dev.faultline.check.Model;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Cas;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Read;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Write;
import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adapts {@link KvModel} to integer arguments. Values are JSON text, so 3 differs from "3". */
final class LinKvModel
    implements Model<Optional<String>, LinKvOperation, KvResult>,
        ReadWriteModel<Optional<String>, LinKvOperation, KvResult> {
  private final KvModel store = new KvModel();

  private static KvOperation asText(LinKvOperation operation) {
    String key = "key " + operation.key();
    return switch (operation) {
      case Read read -> new KvOperation.Get(key);
      case Write write -> new KvOperation.Put(key, Long.toString(write.value()));
      case Cas cas ->
          new KvOperation.CompareAndSet(key, Long.toString(cas.from()), Long.toString(cas.to()));
    };
  }

  @Override
  public Optional<String> initial() {
    return store.initial();
  }

  @Override
  public Optional<Optional<String>> step(
      Optional<String> state, LinKvOperation operation, KvResult result) {
    return store.step(state, asText(operation), result);
  }

  @Override
  public Optional<String> stepUnseen(Optional<String> state, LinKvOperation operation) {
    return store.stepUnseen(state, asText(operation));
  }

  @Override
  public Object partition(LinKvOperation operation) {
    return store.partition(asText(operation));
  }

  @Override
  public Optional<Optional<String>> needs(LinKvOperation operation, KvResult result) {
    return store.needs(asText(operation), result);
  }

  @Override
  public Effect<Optional<String>> effect(LinKvOperation operation, Optional<KvResult> result) {
    return store.effect(asText(operation), result);
  }

  @Override
  public Predicate<Optional<String>> indistinct(List<Seen<LinKvOperation, KvResult>> history) {
    return store.indistinct(
        history.stream().map(seen -> new Seen<>(asText(seen.operation()), seen.result())).toList());
  }

  @Override
  public @Nullable Object initialValue(Object key) {
    return store.initialValue(key);
  }

  @Override
  public List<Access> accesses(LinKvOperation operation, Optional<KvResult> result) {
    return store.accesses(asText(operation), result);
  }

  @Override
  public String describe(LinKvOperation operation, Optional<KvResult> result) {
    return store.describe(asText(operation), result);
  }

  @Override
  public String describeBriefly(LinKvOperation operation, Optional<KvResult> result) {
    return store.describeBriefly(asText(operation), result);
  }
}
