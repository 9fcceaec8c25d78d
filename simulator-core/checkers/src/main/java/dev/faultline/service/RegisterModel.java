package dev.faultline.service;

import dev.faultline.check.Model;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.service.RegisterOperation.CompareAndSet;
import dev.faultline.service.RegisterOperation.Read;
import dev.faultline.service.RegisterOperation.Write;
import dev.faultline.service.RegisterResult.Found;
import dev.faultline.service.RegisterResult.Swapped;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The sequential model of a register. The state is its value, or empty before the first write. */
public final class RegisterModel
    implements Model<Optional<String>, RegisterOperation, RegisterResult>,
        ReadWriteModel<Optional<String>, RegisterOperation, RegisterResult> {
  private static final String ONLY = "the register";

  private final Optional<String> initial;
  private final boolean brief;

  /** Creates a model in which the register starts without a value. */
  public RegisterModel() {
    this(Optional.empty());
  }

  /** Creates a model in which the register starts with this value. */
  public RegisterModel(Optional<String> initial) {
    this(initial, false);
  }

  private RegisterModel(Optional<String> initial, boolean brief) {
    this.initial = initial;
    this.brief = brief;
  }

  /** Returns a copy that says "wrote 1". Runs say "wrote the register = 1", as stored files do. */
  public RegisterModel withBriefDescriptions() {
    return new RegisterModel(initial, true);
  }

  @Override
  public Optional<String> initial() {
    return initial;
  }

  @Override
  public Optional<Optional<String>> step(
      Optional<String> state, RegisterOperation operation, RegisterResult result) {
    boolean possible =
        switch (operation) {
          case Read read -> result.equals(new Found(state));
          case Write write -> result instanceof RegisterResult.Written;
          case CompareAndSet cas -> result.equals(new Swapped(matches(state, cas)));
        };
    return possible ? Optional.of(stepUnseen(state, operation)) : Optional.empty();
  }

  @Override
  public Optional<String> stepUnseen(Optional<String> state, RegisterOperation operation) {
    return switch (operation) {
      case Read read -> state;
      case Write write -> Optional.of(write.value());
      case CompareAndSet cas -> matches(state, cas) ? Optional.of(cas.value()) : state;
    };
  }

  @Override
  public Object partition(RegisterOperation operation) {
    return ONLY;
  }

  @Override
  public Optional<Optional<String>> needs(RegisterOperation operation, RegisterResult result) {
    return switch (result) {
      case Found(Optional<String> value) -> Optional.of(value);
      case Swapped(boolean matched) when matched && operation instanceof CompareAndSet cas ->
          Optional.of(Optional.of(cas.expected()));
      case Swapped swapped -> Optional.empty();
      case RegisterResult.Written written -> Optional.empty();
    };
  }

  @Override
  public Effect<Optional<String>> effect(
      RegisterOperation operation, Optional<RegisterResult> result) {
    return switch (operation) {
      case Read read -> new Effect.Nothing<>();
      case Write write -> new Effect.Leaves<>(Optional.of(write.value()));
      case CompareAndSet cas ->
          result.isEmpty()
              ? new Effect.MayLeave<>(
                  Optional.of(cas.value()), Optional.of(Optional.of(cas.expected())))
              : matched(result.get())
                  ? new Effect.Leaves<>(Optional.of(cas.value()))
                  : new Effect.Nothing<>();
    };
  }

  /** Values are indistinct if no read returned them and no compare-and-set expected them. */
  @Override
  public Predicate<Optional<String>> indistinct(
      List<Seen<RegisterOperation, RegisterResult>> history) {
    Set<String> asked = new HashSet<>();
    for (Seen<RegisterOperation, RegisterResult> seen : history) {
      if (seen.operation() instanceof CompareAndSet cas) {
        asked.add(cas.expected());
      } else if (seen.result().orElse(null) instanceof Found(Optional<String> value)) {
        value.ifPresent(asked::add);
      }
    }
    return state -> state.isPresent() && !asked.contains(state.get());
  }

  @Override
  public @Nullable Object initialValue(Object key) {
    return initial.orElse(null);
  }

  @Override
  public List<Access> accesses(RegisterOperation operation, Optional<RegisterResult> result) {
    return switch (operation) {
      case Read read ->
          result.orElse(null) instanceof Found(Optional<String> value)
              ? List.of(new Access.Read(ONLY, value.orElse(null)))
              : List.of();
      case Write write -> List.of(new Access.Write(ONLY, write.value()));
      case CompareAndSet cas ->
          Access.compareAndSet(
              ONLY, cas.expected(), cas.value(), result.map(RegisterModel::matched).orElse(true));
    };
  }

  @Override
  public String describe(RegisterOperation operation, Optional<RegisterResult> result) {
    return brief ? describeBriefly(operation, result) : describeFully(operation, result);
  }

  private static String describeFully(
      RegisterOperation operation, Optional<RegisterResult> result) {
    return switch (operation) {
      case Read read ->
          result.orElse(null) instanceof Found(Optional<String> value)
              ? "read " + ONLY + ValueFormat.value(value)
              : "asked for " + ONLY;
      case Write write -> "wrote " + ONLY + ValueFormat.value(write.value());
      case CompareAndSet cas ->
          ValueFormat.compareAndSet(
              ONLY, cas.expected(), cas.value(), result.map(RegisterModel::matched));
    };
  }

  @Override
  public String describeBriefly(RegisterOperation operation, Optional<RegisterResult> result) {
    if (result.orElse(null) instanceof Found(Optional<String> value)) {
      return "read " + value.map(ValueFormat::shorten).orElse("nothing");
    }
    return operation instanceof Write write
        ? "wrote " + ValueFormat.shorten(write.value())
        : describeFully(operation, result);
  }

  private static boolean matched(RegisterResult result) {
    return result instanceof Swapped(boolean matched) && matched;
  }

  private static boolean matches(Optional<String> state, CompareAndSet cas) {
    return state.isPresent() && state.get().equals(cas.expected());
  }
}
