package dev.faultline.program.kernel;

import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.wire.OwnPackages;
import dev.faultline.trace.CallSite;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The frames of a guest on the calling thread's stack, innermost first. Those of the JDK and of
 * generated classes, which have no lines, are left out, because their names differ between JVMs.
 */
final class GuestFrames {
  /** Enough to tell apart the callers of a helper that has a helper or two itself. */
  private static final int FRAMES_PER_SITE = 4;

  private static final StackWalker WALKER =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private GuestFrames() {}

  /** Returns all frames. Call it in a {@link RealMachineAccess}. */
  static List<String> names() {
    return WALKER.walk(all ->
        all.filter(GuestFrames::isOfGuest)
            .filter(GuestFrames::hasLine)
            .map(GuestFrames::name)
            .toList());
  }

  /**
   * Returns the frames that identify a site: the innermost, and the user's before a library's. Call
   * it in a {@link RealMachineAccess}.
   */
  static List<String> site(OwnPackages own) {
    return WALKER.walk(all -> site(all.iterator(), own));
  }

  /** Reads no more frames and lines than it needs, because each costs a call into the JVM. */
  private static List<String> site(Iterator<StackFrame> stack, OwnPackages own) {
    List<StackFrame> frames = new ArrayList<>();
    int ofUser = 0;
    while (ofUser < FRAMES_PER_SITE && stack.hasNext()) {
      StackFrame frame = stack.next();
      boolean isOwn = own.contain(frame.getClassName());
      if ((isOwn || frames.size() < FRAMES_PER_SITE) && isOfGuest(frame) && hasLine(frame)) {
        frames.add(frame);
        ofUser += isOwn ? 1 : 0;
      }
    }
    int ofLibraries = Math.max(1, FRAMES_PER_SITE - ofUser);
    List<String> names = new ArrayList<>();
    for (int i = 0; i < frames.size() && names.size() < FRAMES_PER_SITE; i++) {
      if (i < ofLibraries || own.contain(frames.get(i).getClassName())) {
        names.add(name(frames.get(i)));
      }
    }
    return names;
  }

  private static boolean isOfGuest(StackFrame frame) {
    Class<?> type = frame.getDeclaringClass();
    return !type.getModule().isNamed()
        && type.getClassLoader() != GuestFrames.class.getClassLoader();
  }

  private static boolean hasLine(StackFrame frame) {
    return frame.getLineNumber() > 0;
  }

  private static String name(StackFrame frame) {
    return CallSite.frame(
        frame.getClassName(),
        frame.getMethodName().replace(InstrumentationHooks.PREFIX + "clinit", "<clinit>"),
        frame.getLineNumber());
  }
}
