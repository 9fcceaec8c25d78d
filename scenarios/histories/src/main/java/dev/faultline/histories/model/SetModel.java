package dev.faultline.histories.model;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.ModelWithOwnLinearizer;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.histories.model.SetOperation.Add;
import dev.faultline.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The sequential model of a grow-only set. */
public record SetModel(Set<?> initial)
    implements ModelWithOwnLinearizer<Set<?>, SetOperation, Record>,
        ReadWriteModel<Set<?>, SetOperation, Record> {
  @Override
  public Optional<Set<?>> step(Set<?> state, SetOperation operation, Record result) {
    boolean possible =
        !(result instanceof Elements(List<?> values))
            || (values.size() == state.size() && state.equals(new HashSet<>(values)));
    return possible ? Optional.of(stepUnseen(state, operation)) : Optional.empty();
  }

  @Override
  public Set<?> stepUnseen(Set<?> state, SetOperation operation) {
    if (!(operation instanceof Add(Object element))) {
      return state;
    }
    Set<Object> after = new HashSet<>(state);
    after.add(element);
    return after;
  }

  @Override
  public Object partition(SetOperation operation) {
    return "set";
  }

  @Override
  public long words(Set<?> state) {
    return 8 + 6L * state.size();
  }

  @Override
  public List<Access> accesses(SetOperation operation, Optional<Record> result) {
    String key = "the set";
    if (operation instanceof Add(Object element)) {
      return List.of(new Access.Add(key, element));
    }
    return result.orElse(null) instanceof Elements(List<?> values)
        ? List.of(new Access.ReadSet(key, values))
        : List.of();
  }

  @Override
  public Object initialValue(Object key) {
    return initial;
  }

  @Override
  public String describe(SetOperation operation, Optional<Record> result) {
    if (operation instanceof Add(Object element)) {
      return (result.isPresent() ? "added " : "asked to add ") + element;
    }
    return result.orElse(null) instanceof Elements read
        ? "read " + read.describe()
        : "asked for the set";
  }

  @Override
  public HistoryReport check(List<Operation> history, Search search) {
    return new SetLinearizer(this, history).check();
  }
}
