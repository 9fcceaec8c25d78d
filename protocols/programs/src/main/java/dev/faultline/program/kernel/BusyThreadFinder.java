package dev.faultline.program.kernel;

import dev.faultline.program.wire.ThreadStack;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the threads of a process that are in the middle of some work. */
public final class BusyThreadFinder {

  /** The JDK's methods in which a thread waits for a task, a connection or a message. */
  private static final Pattern AWAITS_WORK =
      Pattern.compile(
          "java\\.util\\.concurrent\\.\\w*(Queue|Deque)\\.(take|poll)\\w*|.*Selector\\w*\\.select"
              + "|.*\\.accept|.*DatagramSocket\\.receive|java\\.lang\\.ref\\.ReferenceQueue\\.remove");

  /**
   * A longer stack that ends in such a method belongs to a task, as when it borrows from a pool.
   */
  private static final int MAX_IDLE_FRAMES = 10;

  private BusyThreadFinder() {}

  public static List<ThreadStack> of(GuestThreadScheduler scheduler) {
    return scheduler
        .threads()
        .flatMap(thread -> Stream.ofNullable(GuestThread.of(thread)))
        .flatMap(BusyThreadFinder::unlessIdle)
        .toList();
  }

  private static Stream<ThreadStack> unlessIdle(GuestThread thread) {
    List<StackTraceElement> frames =
        GuestStackTraceFormatter.shown(thread.virtual.getStackTrace()).toList();
    long ofGuest = frames.stream().filter(frame -> frame.getModuleName() == null).count();
    // A thread pool of the JDK calls the guest's queue in getTask.
    boolean isIdle =
        ofGuest == 0
            || frames.stream().anyMatch(frame -> frame.getMethodName().equals("getTask"))
            || (ofGuest <= MAX_IDLE_FRAMES
                && AWAITS_WORK
                    .matcher(GuestStackTraceFormatter.method(frames.getFirst()))
                    .matches());
    return isIdle
        ? Stream.empty()
        : Stream.of(
            new ThreadStack(
                thread.visible().getName(),
                frames.stream().map(GuestStackTraceFormatter::format).toList()));
  }
}
