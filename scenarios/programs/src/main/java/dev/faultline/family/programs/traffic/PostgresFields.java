package dev.faultline.family.programs.traffic;

import org.jspecify.annotations.Nullable;

/** Reads the fields of a PostgreSQL message. Past its end, numbers are 0 and texts are empty. */
final class PostgresFields {
  private final String bytes;
  private int at;

  PostgresFields(String bytes) {
    this.bytes = bytes;
  }

  boolean hasMore() {
    return at < bytes.length();
  }

  /** Reads a big-endian number, which is unsigned unless it has eight bytes. */
  long number(int size) {
    long value = 0;
    for (int i = 0; i < size; i++) {
      value = (value << 8) | (hasMore() ? bytes.charAt(at++) : 0);
    }
    return value;
  }

  char code() {
    return (char) number(1);
  }

  int count() {
    return (int) number(2);
  }

  int int32() {
    return (int) number(4);
  }

  /** Reads a count and that many numbers, or as many as the message can hold. */
  int[] numbers(int size) {
    int count = count();
    int[] numbers = new int[Math.min(count, (bytes.length() - at) / size)];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = (int) number(size);
    }
    return numbers;
  }

  /** Reads a string up to its zero byte. */
  String text() {
    int zero = bytes.indexOf(0, at);
    String text = take(zero < 0 ? bytes.length() : zero - at);
    take(1);
    return ShownText.utf8(text);
  }

  /** Reads a length and that many bytes; null stands for NULL. */
  @Nullable String value() {
    int length = int32();
    return length < 0 ? null : take(length);
  }

  private String take(int length) {
    int from = at;
    at += Math.min(length, bytes.length() - at);
    return bytes.substring(from, at);
  }
}
