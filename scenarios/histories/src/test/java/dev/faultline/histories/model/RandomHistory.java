package dev.faultline.histories.model;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs concurrent clients against the {@link Reference}, perhaps with bugs. */
final class RandomHistory {
  /** An operation in progress. */
  private static final class Call {
    final Operation invocation;
    final List<Object> drained = new ArrayList<>();
    @Nullable Outcome<?> outcome;

    Call(Operation invocation) {
      this.invocation = invocation;
    }
  }

  private final TestedType type;
  private final Random random;
  private final boolean isShort;
  private final List<Operation> history = new ArrayList<>();
  private final List<List<String>> recentStates = new ArrayList<>();

  /** Calls that timed out and are still to take effect. */
  private final Deque<Call> delayed = new ArrayDeque<>();

  private IntPredicate buggy = id -> false;
  private List<String> state;
  private long time;

  private RandomHistory(TestedType type, Random random, boolean isShort) {
    this.type = type;
    this.random = random;
    this.isShort = isShort;
    state = type.initial;
  }

  /** Returns a few operations with many bugs, failures and timeouts, and often with equal times. */
  static List<Operation> small(TestedType type, Random random) {
    RandomHistory run = new RandomHistory(type, random, true);
    run.buggy = id -> random.nextInt(5) < 2;
    return run.run(
        random.nextInt(5, 12), random.nextInt(2, 5), random.nextInt(25), random.nextInt(1, 4));
  }

  /** Returns a history of ten clients with timeouts, and with bugs in the given operations. */
  static List<Operation> realistic(
      TestedType type, long seed, int size, int unknownPercent, IntPredicate buggy) {
    RandomHistory run = new RandomHistory(type, new Random(seed), false);
    run.buggy = buggy;
    return run.run(size, 10, unknownPercent, 1);
  }

  private List<Operation> run(int size, int clients, int unknownPercent, int eventsPerTick) {
    long[] processes = IntStream.range(0, clients).asLongStream().toArray();
    Map<Integer, Call> calls = new HashMap<>();
    int invoked = 0;
    while (history.size() < size) {
      time += random.nextInt(eventsPerTick) == 0 ? 1 : 0;
      int client = random.nextInt(clients);
      Call call = calls.get(client);
      if (!delayed.isEmpty() && random.nextInt(10 * clients) == 0) {
        execute(delayed.remove());
      } else if (call == null) {
        if (invoked < size) {
          Record request = type.request(random, invoked, isShort);
          if (!isShort && size - invoked <= 3) {
            request = type.finalRequest().orElse(request);
          }
          calls.put(
              client,
              new Call(
                  new Operation(
                      invoked++,
                      NodeId.of("c" + client),
                      processes[client],
                      request,
                      new Outcome.Unknown<>(),
                      time,
                      time,
                      time)));
        }
      } else if ((isShort || call.drained.isEmpty()) && random.nextInt(200) < unknownPercent) {
        if (call.outcome == null && random.nextBoolean()) {
          delayed.add(call);
        }
        complete(call.invocation, new Outcome.Unknown<>());
        calls.remove(client);
        processes[client] += clients;
      } else if (call.outcome == null) {
        execute(call);
      } else {
        complete(call.invocation, call.outcome);
        calls.remove(client);
      }
    }
    return history;
  }

  private void complete(Operation call, Outcome<?> outcome) {
    history.add(
        new Operation(
            call.id(),
            call.client(),
            call.process(),
            call.operation(),
            outcome,
            call.invoked(),
            call.invoked(),
            time));
  }

  /** Executes a call, or one dequeue of a drain. */
  private void execute(Call call) {
    recentStates.add(state);
    if (recentStates.size() > 50) {
      recentStates.removeFirst();
    }
    boolean bug = buggy.test((int) call.invocation.id());
    boolean drains = call.invocation.operation() instanceof QueueOperation.Drain;
    List<Reference.Step> steps =
        Reference.execute(
            type,
            bug ? wrongState() : state,
            drains ? new QueueOperation.Dequeue() : call.invocation.operation());
    if (steps.isEmpty()) {
      call.outcome = new Outcome.Failed<>("refused");
      return;
    }
    Reference.Step step = pick(steps);
    boolean fails = call.drained.isEmpty() && random.nextInt(15) == 0;
    if (bug ? random.nextBoolean() : !fails) {
      state = step.state();
    }
    if (fails) {
      call.outcome = new Outcome.Failed<>("aborted");
    } else if (!drains) {
      call.outcome = new Outcome.Ok<>(step.result());
    } else if (!call.drained.addAll(((Elements) step.result()).values())) {
      call.outcome = new Outcome.Ok<>(new Elements(call.drained));
    }
  }

  /** Returns an old state, or one after a request that has not been made, at least not yet. */
  private List<String> wrongState() {
    Record phantom = type.request(random, random.nextInt(10), false);
    List<Reference.Step> steps = Reference.execute(type, state, phantom);
    return isShort && !steps.isEmpty() && random.nextInt(3) == 0
        ? pick(steps).state()
        : pick(recentStates);
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
