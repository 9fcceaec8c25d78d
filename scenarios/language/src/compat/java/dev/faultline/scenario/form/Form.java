package dev.faultline.scenario.form;

import java.util.function.Function;

/**
 * @deprecated Use {@link Codec}.
 */
@Deprecated
public interface Form<T> extends Codec<T> {
  /** Returns a view of a codec. */
  static <T> Form<T> of(Codec<T> codec) {
    return new ForwardingForm<>(codec);
  }

  @Override
  default <U> Form<U> as(Function<T, U> to, Function<U, T> from) {
    return of(Codec.super.as(to, from));
  }
}
