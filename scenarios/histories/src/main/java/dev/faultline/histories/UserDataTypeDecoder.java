package dev.faultline.histories;

import dev.faultline.history.Outcome;
import java.util.Optional;
import java.util.function.Supplier;

/** Decodes with a user's data type. */
record UserDataTypeDecoder(DataType type) implements JepsenOperationDecoder {
  @Override
  public Record request(Event invocation) {
    return call("request", () -> type.request(invocation));
  }

  @Override
  public Outcome<?> ok(Record request, Event completion) {
    return new Outcome.Ok<>(call("result", () -> type.result(request, completion)));
  }

  @Override
  public boolean hasKeys() {
    return true;
  }

  @Override
  public HistorySpecification specification() {
    return HistorySpecification.of(
        call("model", type::model), call("checkers", type::checkers), true);
  }

  String name() {
    return call("name", type::name);
  }

  private <T> T call(String method, Supplier<T> body) {
    try {
      return Optional.ofNullable(body.get())
          .orElseThrow(() -> new IllegalArgumentException(qualified(method) + " returned null"));
    } catch (IllegalArgumentException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(qualified(method) + " threw " + e, e);
    }
  }

  private String qualified(String method) {
    return type.getClass().getName() + "." + method + "()";
  }
}
