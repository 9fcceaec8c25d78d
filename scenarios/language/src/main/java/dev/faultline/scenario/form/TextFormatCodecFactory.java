package dev.faultline.scenario.form;

import dev.faultline.values.AsText;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/** Builds codecs for the types of protocols and services that are annotated with {@link AsText}. */
final class TextFormatCodecFactory {
  private TextFormatCodecFactory() {}

  static <T> Codec<T> of(Class<T> type, AsText text) {
    Method parse = parse(type);
    Codec<T> codec =
        Codecs.text(
            text.what(), text.pattern(), written -> read(parse, written, type), Object::toString);
    return text.allowsNumbers() ? new QuantityCodec<>(codec) : codec;
  }

  private static Method parse(Class<?> type) {
    try {
      Method parse = type.getDeclaredMethod("parse", String.class);
      if (Modifier.isStatic(parse.getModifiers()) && parse.getReturnType() == type) {
        parse.setAccessible(true);
        return parse;
      }
    } catch (NoSuchMethodException missing) {
      // Reported below, like a method with the wrong signature.
    }
    throw new IllegalStateException(
        type + " is @AsText and has no static parse(String) of its own");
  }

  private static <T> T read(Method parse, String written, Class<T> type) {
    try {
      return type.cast(parse.invoke(null, written));
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException complaint) {
        throw complaint;
      }
      throw new IllegalStateException("cannot parse a " + type, e);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot parse a " + type, e);
    }
  }
}
