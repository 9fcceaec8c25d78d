package com.example.abd;

import dev.faultline.check.Model;
import dev.faultline.service.Key;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** Registers without compare-and-set, which would need consensus. They are initially empty. */
public final class ReadWriteService implements Service {
  public sealed interface Operation {
    String key();
  }

  @About("Reads a register.")
  public record Read(@Key @About("the register") String key) implements Operation {}

  @About("Replaces the value of a register.")
  public record Write(@Key @About("the register") String key, @About("any text") String value)
      implements Operation {}

  /** The value that was read or written. */
  public record Result(String value) {}

  @Override
  public String name() {
    return "read-write";
  }

  @Override
  public String about() {
    return "Named registers that are read and written.";
  }

  @Override
  public List<Kind> kinds() {
    return List.of(
        Kind.reading("read", Read.class, new Share(0.5), choose -> new Read(choose.key())),
        Kind.writing(
            "write",
            Write.class,
            new Share(0.5),
            choose -> new Write(choose.key(), choose.unique())));
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(
        new Model<String, Operation, Result>() {
          @Override
          public String initial() {
            return "";
          }

          @Override
          public Optional<String> step(String value, Operation operation, Result result) {
            return Optional.of(stepUnseen(value, operation)).filter(result.value()::equals);
          }

          @Override
          public String stepUnseen(String value, Operation operation) {
            return operation instanceof Write write ? write.value() : value;
          }

          @Override
          public Object partition(Operation operation) {
            return operation.key();
          }
        });
  }
}
