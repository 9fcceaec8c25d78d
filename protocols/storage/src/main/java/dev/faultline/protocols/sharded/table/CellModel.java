package dev.faultline.protocols.sharded.table;

import dev.faultline.check.Model.Effect;
import dev.faultline.check.Model.Seen;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.protocols.sharded.table.TableOperation.CompareAndSet;
import dev.faultline.protocols.sharded.table.TableOperation.Delete;
import dev.faultline.protocols.sharded.table.TableOperation.Get;
import dev.faultline.protocols.sharded.table.TableOperation.Point;
import dev.faultline.protocols.sharded.table.TableOperation.Put;
import dev.faultline.protocols.sharded.table.TableOperation.Write;
import dev.faultline.protocols.sharded.table.TableResult.Found;
import dev.faultline.protocols.sharded.table.TableResult.Swapped;
import dev.faultline.protocols.sharded.table.TableResult.Written;
import dev.faultline.service.ValueFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The sequential model of one cell of a table with this many preloaded rows. */
record CellModel(int preloadedRows) implements ReadWriteModel<CellModel.State, Point, TableResult> {
  /** A model has one initial state, which here stands for absent or preloaded, by the row. */
  record State(boolean isInitial, Optional<String> value) {}

  private record Address(String key, String column) {
    @Override
    public String toString() {
      return key + "." + column;
    }
  }

  private static final State INITIAL = new State(true, Optional.empty());

  @Override
  public State initial() {
    return INITIAL;
  }

  @Override
  public @Nullable Object initialValue(Object cell) {
    return isPreloaded(((Address) cell).key()) ? PreloadedRows.VALUE : null;
  }

  private boolean isPreloaded(String key) {
    int row = PreloadedRows.rowNumber(key);
    return row > 0 && row <= preloadedRows;
  }

  private State holding(Point cell, String value) {
    return value.equals(PreloadedRows.VALUE) && isPreloaded(cell.key())
        ? INITIAL
        : new State(false, Optional.of(value));
  }

  private State absent(Point cell) {
    return new State(!isPreloaded(cell.key()), Optional.empty());
  }

  @Override
  public Object partition(Point operation) {
    return new Address(operation.key(), operation.column());
  }

  @Override
  public Optional<State> step(State state, Point operation, TableResult result) {
    boolean possible =
        switch (operation) {
          case Get get -> needs(get, result).equals(Optional.of(state));
          case CompareAndSet cas ->
              result.equals(new Swapped(state.equals(holding(cas, cas.expected()))));
          case Write write -> result instanceof Written;
        };
    return possible ? Optional.of(stepUnseen(state, operation)) : Optional.empty();
  }

  @Override
  public State stepUnseen(State state, Point operation) {
    return switch (operation) {
      case Get get -> state;
      case Put put -> holding(put, put.value());
      case Delete delete -> absent(delete);
      case CompareAndSet cas ->
          state.equals(holding(cas, cas.expected())) ? holding(cas, cas.value()) : state;
    };
  }

  @Override
  public Optional<State> needs(Point operation, TableResult result) {
    if (result instanceof Found(Optional<String> value)) {
      return Optional.of(value.isPresent() ? holding(operation, value.get()) : absent(operation));
    }
    return operation instanceof CompareAndSet cas && matched(result)
        ? Optional.of(holding(cas, cas.expected()))
        : Optional.empty();
  }

  @Override
  public Effect<State> effect(Point operation, Optional<TableResult> result) {
    return switch (operation) {
      case Get get -> new Effect.Nothing<>();
      case CompareAndSet cas when result.isEmpty() ->
          new Effect.MayLeave<>(
              holding(cas, cas.value()), Optional.of(holding(cas, cas.expected())));
      case CompareAndSet cas ->
          matched(result.orElseThrow())
              ? new Effect.Leaves<>(holding(cas, cas.value()))
              : new Effect.Nothing<>();
      case Write write -> new Effect.Leaves<>(stepUnseen(INITIAL, write));
    };
  }

  /** States that no get returned and no compare-and-set expected cannot be told apart. */
  @Override
  public Predicate<State> indistinct(List<Seen<Point, TableResult>> history) {
    Set<State> observed = new HashSet<>();
    for (Seen<Point, TableResult> seen : history) {
      if (seen.operation() instanceof CompareAndSet cas) {
        observed.add(holding(cas, cas.expected()));
      } else {
        seen.result().flatMap(result -> needs(seen.operation(), result)).ifPresent(observed::add);
      }
    }
    return state -> !observed.contains(state);
  }

  @Override
  public List<Access> accesses(Point operation, Optional<TableResult> result) {
    Object cell = partition(operation);
    return switch (operation) {
      case Get get ->
          result.orElse(null) instanceof Found(Optional<String> value)
              ? List.of(new Access.Read(cell, value.orElse(null)))
              : List.of();
      case Put put -> List.of(new Access.Write(cell, put.value()));
      case Delete delete -> List.of(new Access.Write(cell, null));
      case CompareAndSet cas ->
          Access.compareAndSet(
              cell, cas.expected(), cas.value(), result.map(CellModel::matched).orElse(true));
    };
  }

  @Override
  public String describe(Point operation, Optional<TableResult> result) {
    String cell = partition(operation).toString();
    return switch (operation) {
      case Get get ->
          result.orElse(null) instanceof Found(Optional<String> value)
              ? value
                  .map(text -> "got " + cell + " = " + text)
                  .orElse(
                      "got nothing for " + (isPreloaded(get.key()) ? "the preloaded " : "") + cell)
              : "asked for " + cell;
      case Put put -> "put " + cell + " = " + put.value();
      case Delete delete -> "deleted " + cell;
      case CompareAndSet cas ->
          ValueFormat.compareAndSet(
              cell, cas.expected(), cas.value(), result.map(CellModel::matched));
    };
  }

  private static boolean matched(TableResult result) {
    return result.equals(new Swapped(true));
  }
}
