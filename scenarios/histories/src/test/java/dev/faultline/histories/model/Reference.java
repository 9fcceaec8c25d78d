package dev.faultline.histories.model;

import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A plain implementation of each data type, which shares no code with the models. The state of
 * every type is a list of texts, in which "-" stands for an absent value.
 */
final class Reference {
  static final String ABSENT = "-";

  /** One possible execution of a request. */
  record Step(List<String> state, Record result) {}

  private Reference() {}

  /** Returns all executions of an atomic request; none if it would block. */
  static List<Step> execute(TestedType type, List<String> state, Record request) {
    List<String> after = new ArrayList<>(state);
    if (request instanceof QueueOperation.Dequeue && !state.isEmpty()) {
      return IntStream.range(0, type.isUnordered() ? state.size() : 1)
          .mapToObj(i -> dequeue(state, i))
          .toList();
    }
    if (request instanceof MutexOperation
        && state.isEmpty() != (request instanceof MutexOperation.Acquire)) {
      return List.of();
    }
    Record result = apply(after, request);
    return List.of(new Step(after, result));
  }

  private static Step dequeue(List<String> state, int index) {
    List<String> after = new ArrayList<>(state);
    return new Step(after, new Elements(List.of(after.remove(index))));
  }

  private static Record apply(List<String> state, Record request) {
    return switch (request) {
      case RegisterOperation.Read read -> new RegisterResult.Found(get(state, 0));
      case RegisterOperation.Write(String value) -> {
        state.set(0, value);
        yield new RegisterResult.Written();
      }
      case RegisterOperation.CompareAndSet(String from, String to) ->
          new RegisterResult.Swapped(swap(state, 0, from, to));
      case KvOperation kv -> applyKv(state, Integer.parseInt(kv.key()), kv);
      case Transaction transaction -> applyAll(state, transaction);
      case SetOperation.Read read -> new Elements(state);
      case QueueOperation.Dequeue dequeue -> new Elements(List.of());
      case CounterOperation.Read read ->
          new CounterOperation.Count(Long.parseLong(state.getFirst()));
      default -> {
        update(state, request);
        yield new Done();
      }
    };
  }

  private static void update(List<String> state, Record request) {
    switch (request) {
      case MutexOperation.Acquire acquire -> state.add("held");
      case MutexOperation.Release release -> state.clear();
      case QueueOperation.Enqueue(String element) -> state.add(element);
      case CounterOperation.Add(long delta) ->
          state.set(0, Long.toString(Long.parseLong(state.getFirst()) + delta));
      case SetOperation.Add(String element) -> {
        int index = Collections.binarySearch(state, element);
        if (index < 0) {
          state.add(-index - 1, element);
        }
      }
      default -> throw new IllegalArgumentException(request.toString());
    }
  }

  private static Record applyKv(List<String> state, int key, KvOperation request) {
    switch (request) {
      case KvOperation.Get get -> {
        return new KvResult.Found(get(state, key));
      }
      case KvOperation.CompareAndSet cas -> {
        return new KvResult.Swapped(swap(state, key, cas.expected(), cas.value()));
      }
      case KvOperation.Put put -> state.set(key, put.value());
      case KvOperation.Append append -> state.set(key, get(state, key).orElse("") + append.value());
    }
    return new KvResult.Written();
  }

  private static Transaction applyAll(List<String> state, Transaction transaction) {
    List<MicroOp> done = new ArrayList<>();
    for (MicroOp step : transaction.steps()) {
      if (step instanceof MicroOp.Write(Integer key, String value)) {
        state.set(key, value);
        done.add(step);
      } else {
        done.add(new MicroOp.Read(step.key(), get(state, (Integer) step.key()).stream().toList()));
      }
    }
    return new Transaction(done);
  }

  private static Optional<String> get(List<String> state, int key) {
    return Optional.of(state.get(key)).filter(value -> !value.equals(ABSENT));
  }

  private static boolean swap(List<String> state, int key, String from, String to) {
    boolean matches = state.get(key).equals(from);
    if (matches) {
      state.set(key, to);
    }
    return matches;
  }
}
