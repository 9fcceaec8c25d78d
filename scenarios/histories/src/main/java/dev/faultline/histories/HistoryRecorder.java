package dev.faultline.histories;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Records a history in memory, from any number of threads. Call {@link #invoke} before an operation
 * starts, and complete the {@link Call} after it has returned.
 *
 * <pre>{@code
 * HistoryRecorder.Call read = recorder.invoke(process, "read", null);
 * read.ok(register.get());
 * }</pre>
 *
 * <p>Functions and values are those of the model's events. Collections are copied, and all integers
 * become {@code Long}. A value outside the model throws an {@link IllegalArgumentException}, which
 * {@link #history} throws again, because a worker thread may lose it.
 */
@API(status = API.Status.STABLE)
public final class HistoryRecorder {
  private static final Set<String> READS = Set.of("read", "get", "dequeue");

  private final JepsenHistoryBuilder builder;
  private final boolean customType;
  private long events;
  private @Nullable RuntimeException firstRejection;

  HistoryRecorder(JepsenHistoryBuilder builder) {
    this.builder = builder;
    customType = builder.hasCustomType();
  }

  /** Starts an operation of a process, which must have no other open operation. */
  public Call invoke(long process, String function, @Nullable Object value) {
    return invoke(process, function, null, value);
  }

  /** Starts an operation on a key of the model {@code kv}. */
  public Call invoke(long process, String function, @Nullable Object key, @Nullable Object value) {
    Call call = new Call(process, function, copy(key), copy(value));
    call.add(Event.Type.INVOKE, call.argument);
    return call;
  }

  /**
   * Returns the history so far, in which open operations have an unknown outcome. If an event was
   * rejected, it throws that exception instead.
   */
  public RecordedHistory history() {
    synchronized (builder) {
      if (firstRejection != null) {
        throw firstRejection;
      }
      return builder.build("recorded history");
    }
  }

  /** An open operation, to be completed at most once. */
  public final class Call {
    private final long process;
    private final String function;
    private final @Nullable Object key;
    private final @Nullable Object argument;
    private boolean completed;

    private Call(long process, String function, @Nullable Object key, @Nullable Object argument) {
      this.process = process;
      this.function = function;
      this.key = key;
      this.argument = argument;
    }

    /** Records that the operation took effect and has no result, as a write. */
    public void ok() {
      add(Event.Type.OK, argument);
    }

    /** Records that the operation took effect and returned a value. */
    public void ok(@Nullable Object value) {
      if (value instanceof Boolean
          && !value.equals(argument)
          && !READS.contains(function)
          && !customType) {
        throw rejected(
            new IllegalArgumentException(
                function
                    + " has no boolean result; call ok() if it took effect, and fail() if not"));
      }
      add(Event.Type.OK, copy(value));
    }

    /** Records that the operation certainly had no effect. */
    public void fail() {
      add(Event.Type.FAIL, argument);
    }

    /** Records that the operation may take effect at any time or never, as after a timeout. */
    public void unknown() {
      add(Event.Type.INFO, argument);
    }

    private void add(Event.Type type, @Nullable Object value) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      fields.put("key", key);
      fields.put("value", value);
      synchronized (builder) {
        if (completed) {
          throw rejected(new IllegalStateException("this " + function + " has already completed"));
        }
        try {
          builder.add(new Event(process, type, function, fields), ++events);
        } catch (RuntimeException e) {
          throw rejected(e);
        }
        completed = type != Event.Type.INVOKE;
      }
    }
  }

  private RuntimeException rejected(RuntimeException problem) {
    synchronized (builder) {
      if (firstRejection == null) {
        firstRejection = problem;
      }
      return problem;
    }
  }

  private @Nullable Object copy(@Nullable Object value) {
    try {
      return plain(value);
    } catch (RuntimeException e) {
      throw rejected(e);
    }
  }

  private static @Nullable Object plain(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case Integer number -> number.longValue();
      case Short number -> number.longValue();
      case Byte number -> number.longValue();
      case Collection<?> elements -> {
        Collection<@Nullable Object> copy =
            elements instanceof Set<?> ? new LinkedHashSet<>() : new ArrayList<>();
        elements.forEach(element -> copy.add(plain(element)));
        yield copy;
      }
      case Map<?, ?> map -> {
        Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
        map.forEach((key, item) -> copy.put(plain(key), plain(item)));
        yield copy;
      }
      case Number number -> number;
      case String text -> text;
      case Boolean truth -> truth;
      default ->
          throw new IllegalArgumentException(
              "expected null, a boolean, number, string, collection or map, got a "
                  + value.getClass().getTypeName());
    };
  }
}
