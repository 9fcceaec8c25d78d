package dev.faultline.protocols.leaderless.service;

import dev.faultline.check.Model;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Append;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Delete;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Get;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Put;
import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The model of {@code kv}, with deletes. */
public final class QuorumKvModel
    implements Model<Optional<String>, QuorumKvOperation, KvResult>,
        ReadWriteModel<Optional<String>, QuorumKvOperation, KvResult> {
  private final KvModel kv = new KvModel();

  /** A delete is a put in all but the state that it leaves. */
  private static KvOperation asKv(QuorumKvOperation operation) {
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
      Optional<String> state, QuorumKvOperation operation, KvResult result) {
    Optional<Optional<String>> next = kv.step(state, asKv(operation), result);
    return operation instanceof Delete && next.isPresent() ? Optional.of(initial()) : next;
  }

  @Override
  public Optional<String> stepUnseen(Optional<String> state, QuorumKvOperation operation) {
    return operation instanceof Delete ? initial() : kv.stepUnseen(state, asKv(operation));
  }

  @Override
  public Object partition(QuorumKvOperation operation) {
    return operation.key();
  }

  @Override
  public Optional<Optional<String>> needs(QuorumKvOperation operation, KvResult result) {
    return kv.needs(asKv(operation), result);
  }

  @Override
  public Model.Effect<Optional<String>> effect(
      QuorumKvOperation operation, Optional<KvResult> result) {
    return operation instanceof Delete
        ? new Model.Effect.Leaves<>(initial())
        : kv.effect(asKv(operation), result);
  }

  @Override
  public boolean alwaysChanges(QuorumKvOperation operation) {
    return kv.alwaysChanges(asKv(operation));
  }

  @Override
  public List<Optional<String>> origins(QuorumKvOperation operation, Optional<String> left) {
    return kv.origins(asKv(operation), left);
  }

  @Override
  public Function<Optional<String>, List<Integer>> authors(List<QuorumKvOperation> varying) {
    return kv.authors(varying.stream().map(QuorumKvModel::asKv).toList());
  }

  @Override
  public Predicate<Optional<String>> indistinct(List<Seen<QuorumKvOperation, KvResult>> history) {
    return kv.indistinct(
        history.stream().map(seen -> new Seen<>(asKv(seen.operation()), seen.result())).toList());
  }

  @Override
  public long words(Optional<String> state) {
    return kv.words(state);
  }

  @Override
  public List<Access> accesses(QuorumKvOperation operation, Optional<KvResult> result) {
    return operation instanceof Delete
        ? List.of(new Access.Write(operation.key(), null))
        : kv.accesses(asKv(operation), result);
  }

  @Override
  public String describe(QuorumKvOperation operation, Optional<KvResult> result) {
    return operation instanceof Delete
        ? "deleted " + operation.key()
        : kv.describe(asKv(operation), result);
  }

  @Override
  public String describeBriefly(QuorumKvOperation operation, Optional<KvResult> result) {
    return operation instanceof Delete
        ? describe(operation, result)
        : kv.describeBriefly(asKv(operation), result);
  }
}
