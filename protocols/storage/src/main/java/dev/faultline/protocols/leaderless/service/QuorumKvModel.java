package dev.faultline.protocols.leaderless.service;

import dev.faultline.check.Model;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.protocols.leaderless.service.StoreOperation.Append;
import dev.faultline.protocols.leaderless.service.StoreOperation.Delete;
import dev.faultline.protocols.leaderless.service.StoreOperation.Get;
import dev.faultline.protocols.leaderless.service.StoreOperation.Put;
import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The model of {@code kv}, with deletes. */
public final class QuorumKvModel
    implements Model<Optional<String>, StoreOperation, KvResult>,
        ReadWriteModel<Optional<String>, StoreOperation, KvResult> {
  private final KvModel kv = new KvModel();

  /** A delete is a put in all but the state that it leaves. */
  private static KvOperation asKv(StoreOperation operation) {
    return switch (operation) {
      case Get get -> new KvOperation.Get(get.key());
      case Put put -> new KvOperation.Put(put.key(), put.value());
      case Append append -> new KvOperation.Append(append.key(), append.value());
      case Delete delete -> new KvOperation.Put(delete.key(), "");
    };
  }

  @Override
  public Optional<String> initial() {
    return Optional.empty();
  }

  @Override
  public Optional<Optional<String>> step(
      Optional<String> state, StoreOperation operation, KvResult result) {
    Optional<Optional<String>> next = kv.step(state, asKv(operation), result);
    return operation instanceof Delete && next.isPresent() ? Optional.of(initial()) : next;
  }

  @Override
  public Optional<String> stepUnseen(Optional<String> state, StoreOperation operation) {
    return operation instanceof Delete ? initial() : kv.stepUnseen(state, asKv(operation));
  }

  @Override
  public Object partition(StoreOperation operation) {
    return operation.key();
  }

  @Override
  public Optional<Optional<String>> needs(StoreOperation operation, KvResult result) {
    return kv.needs(asKv(operation), result);
  }

  @Override
  public Model.Effect<Optional<String>> effect(
      StoreOperation operation, Optional<KvResult> result) {
    return operation instanceof Delete
        ? new Model.Effect.Leaves<>(initial())
        : kv.effect(asKv(operation), result);
  }

  @Override
  public boolean alwaysChanges(StoreOperation operation) {
    return kv.alwaysChanges(asKv(operation));
  }

  @Override
  public List<Optional<String>> origins(StoreOperation operation, Optional<String> left) {
    return kv.origins(asKv(operation), left);
  }

  @Override
  public Function<Optional<String>, List<Integer>> authors(List<StoreOperation> varying) {
    return kv.authors(varying.stream().map(QuorumKvModel::asKv).toList());
  }

  @Override
  public Predicate<Optional<String>> indistinct(List<Seen<StoreOperation, KvResult>> history) {
    return kv.indistinct(
        history.stream().map(seen -> new Seen<>(asKv(seen.operation()), seen.result())).toList());
  }

  @Override
  public long words(Optional<String> state) {
    return kv.words(state);
  }

  @Override
  public List<Access> accesses(StoreOperation operation, Optional<KvResult> result) {
    return operation instanceof Delete
        ? List.of(new Access.Write(operation.key(), null))
        : kv.accesses(asKv(operation), result);
  }

  @Override
  public String describe(StoreOperation operation, Optional<KvResult> result) {
    return operation instanceof Delete
        ? "deleted " + operation.key()
        : kv.describe(asKv(operation), result);
  }

  @Override
  public String describeBriefly(StoreOperation operation, Optional<KvResult> result) {
    return operation instanceof Delete
        ? describe(operation, result)
        : kv.describeBriefly(asKv(operation), result);
  }
}
