package dev.faultline.program.fs;

import dev.faultline.program.bridge.JdkInternals;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The conventions of the native methods in {@code sun.nio.fs}. */
final class UnixNativeCallHelpers {
  static final String CALL = "sun.nio.fs.UnixNativeDispatcher.";

  private UnixNativeCallHelpers() {}

  interface Call<T> {
    T run() throws IOException;
  }

  interface VoidCall {
    void run() throws IOException;
  }

  /** Runs a system call, and throws its error as a {@code UnixException}. */
  static <T> T call(Call<T> call) throws Exception {
    try {
      return call.run();
    } catch (IOException e) {
      throw JdkInternals.unixException(Errno.of(e).number);
    }
  }

  static void run(VoidCall call) throws Exception {
    call(() -> {
      call.run();
      return true;
    });
  }

  /** Runs a system call, and returns its error number or 0. */
  static int errno(VoidCall call) {
    try {
      call.run();
      return 0;
    } catch (IOException e) {
      return Errno.of(e).number;
    }
  }

  /** Reads a C string. */
  static String path(long address) {
    ByteBuffer memory = JdkInternals.memory(address, Integer.MAX_VALUE);
    int length = 0;
    while (memory.get(length) != 0) {
      length++;
    }
    byte[] bytes = new byte[length];
    memory.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static void setInt(Object struct, String field, int value) {
    JdkInternals.putInt(JdkInternals.unsafe(), struct, offset(struct, field), value);
  }

  static void setLong(Object struct, String field, long value) {
    JdkInternals.putLong(JdkInternals.unsafe(), struct, offset(struct, field), value);
  }

  static void setText(Object struct, String field, String value) {
    JdkInternals.putReference(JdkInternals.unsafe(), struct, offset(struct, field), bytes(value));
  }

  private static long offset(Object struct, String field) {
    return JdkInternals.fieldOffset(JdkInternals.unsafe(), struct.getClass(), field);
  }
}
