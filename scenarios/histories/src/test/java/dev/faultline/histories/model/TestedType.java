package dev.faultline.histories.model;

import static dev.faultline.histories.model.Reference.ABSENT;

import dev.faultline.check.Model;
import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import dev.faultline.service.RegisterModel;
import dev.faultline.service.RegisterOperation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A model with a workload, and the same initial state for the {@link Reference}. */
@SuppressWarnings("ImmutableEnumChecker") // the models and lists are immutable
enum TestedType {
  REGISTER(new RegisterModel(), ABSENT),
  CAS_REGISTER(new RegisterModel(Optional.of("0")), "0"),
  MULTI_REGISTER(new MultiRegisterModel(Map.of(0, "1"), Optional.of("0")), "1", "0", "0"),
  MULTI_REGISTER_UNIQUE(new MultiRegisterModel(Map.of(), Optional.empty()), ABSENT, ABSENT, ABSENT),
  MUTEX(new MutexModel(false)),
  KV(new KvModel(Optional.of("")), "", ""),
  KV_REPEATS(new KvModel(Optional.of("0")), "0", "0"),
  QUEUE(new QueueModel(true, List.of())),
  QUEUE_REPEATS(new QueueModel(true, List.of("0")), "0"),
  UNORDERED_QUEUE(new QueueModel(false, List.of())),
  UNORDERED_QUEUE_REPEATS(new QueueModel(false, List.of())),
  SET(new SetModel(Set.of())),
  SET_REPEATS(new SetModel(Set.of("0")), "0"),
  COUNTER(new CounterModel(0L), "0"),
  COUNTER_UNEQUAL(new CounterModel(3L), "3"),
  COUNTER_SIGNED(new CounterModel(0L), "0");

  final Model<?, ?, ?> model;
  final List<String> initial;

  TestedType(Model<?, ?, ?> model, String... initial) {
    this.model = model;
    this.initial = List.of(initial);
  }

  boolean isUnordered() {
    return model instanceof QueueModel queue && !queue.fifo();
  }

  /** Draws a request; short histories have fewer values, and more reads and drains. */
  Record request(Random random, int id, boolean isShort) {
    Supplier<String> few = () -> Integer.toString(random.nextInt(isShort ? 3 : 5));
    String value = name().endsWith("REPEATS") || this == CAS_REGISTER ? few.get() : "v" + id;
    boolean reads = random.nextInt(100) < 45;
    String key = Integer.toString(random.nextInt(2));
    return switch (this) {
      case REGISTER, CAS_REGISTER ->
          reads
              ? new RegisterOperation.Read()
              : this == REGISTER || random.nextBoolean()
                  ? new RegisterOperation.Write(value)
                  : new RegisterOperation.CompareAndSet(few.get(), value);
      case MULTI_REGISTER -> transaction(random, few);
      case MULTI_REGISTER_UNIQUE -> transaction(random, () -> value);
      case MUTEX -> reads ? new MutexOperation.Release() : new MutexOperation.Acquire();
      case KV, KV_REPEATS ->
          switch (random.nextInt(8)) {
            case 0 -> new KvOperation.Put(key, value);
            case 1 -> new KvOperation.CompareAndSet(key, few.get(), value);
            case 2, 3, 4 -> new KvOperation.Append(key, value);
            default -> new KvOperation.Get(key);
          };
      case QUEUE, QUEUE_REPEATS, UNORDERED_QUEUE, UNORDERED_QUEUE_REPEATS ->
          !reads
              ? new QueueOperation.Enqueue(value)
              : isShort && random.nextInt(4) == 0
                  ? new QueueOperation.Drain()
                  : new QueueOperation.Dequeue();
      case SET, SET_REPEATS ->
          reads && (isShort || random.nextInt(100) == 0)
              ? new SetOperation.Read()
              : new SetOperation.Add(value);
      case COUNTER -> reads ? new CounterOperation.Read() : new CounterOperation.Add(1);
      case COUNTER_UNEQUAL, COUNTER_SIGNED ->
          reads
              ? new CounterOperation.Read()
              : new CounterOperation.Add(random.nextInt(5) - (this == COUNTER_SIGNED ? 2L : 0L));
    };
  }

  /** Returns the request with which Jepsen ends a test. */
  Optional<Record> finalRequest() {
    return switch (model) {
      case QueueModel queue -> Optional.of(new QueueOperation.Drain());
      case SetModel set -> Optional.of(new SetOperation.Read());
      case CounterModel counter -> Optional.of(new CounterOperation.Read());
      default -> Optional.empty();
    };
  }

  private static Transaction transaction(Random random, Supplier<String> values) {
    return new Transaction(
        Stream.<MicroOp>generate(() ->
                random.nextBoolean()
                    ? new MicroOp.Read(random.nextInt(3), List.of())
                    : new MicroOp.Write(random.nextInt(3), values.get()))
            .limit(random.nextInt(1, 4))
            .toList());
  }
}
