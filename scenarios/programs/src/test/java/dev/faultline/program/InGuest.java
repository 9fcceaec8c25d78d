package dev.faultline.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Helpers for the bodies of {@link GuestTest}s. */
public final class InGuest {
  /** The body runs on both nodes, and must complete on {@code n1}. */
  public static final String TWO_NODES = "system.nodes=2";

  private InGuest() {}

  public interface Action {
    void run() throws Exception;
  }

  public static String host() throws IOException {
    return InetAddress.getLocalHost().getHostName();
  }

  /** Blocks until a fault or the end of the run. */
  public static void hang() {
    new Semaphore(0).acquireUninterruptibly();
  }

  /** Starts a platform thread in which an exception fails the test. */
  public static Thread inBackground(Action action) {
    return inBackground(Thread.ofPlatform(), action);
  }

  public static Thread inBackground(Thread.Builder kind, Action action) {
    return kind.start(() -> {
      try {
        action.run();
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    });
  }

  /** Returns how much virtual time an action takes. */
  public static long millisOf(Action action) throws Exception {
    long start = System.nanoTime();
    action.run();
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
  }

  /** Counts the calls on this node's disk, from 1. It syncs once. */
  public static long incarnation() throws IOException {
    return Files.size(Files.write(Path.of("incarnations"), new byte[1], CREATE, APPEND, DSYNC));
  }

  public static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }

  /** Returns what has been put into a buffer. */
  public static String text(ByteBuffer buffer) {
    return UTF_8.decode(buffer.flip()).toString();
  }

  /** Returns random bytes that depend only on their number. */
  public static byte[] pattern(int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(length).nextBytes(bytes);
    return bytes;
  }
}
