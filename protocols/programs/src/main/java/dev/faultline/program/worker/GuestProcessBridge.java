package dev.faultline.program.worker;

import dev.faultline.program.bridge.CurrentGuestProcess;
import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.bridge.ModuleAdvice;
import dev.faultline.program.bridge.ObjectIdentityAdvice;
import dev.faultline.program.bridge.PerProcessLinkage;
import dev.faultline.program.kernel.GuestStackTraceFormatter;
import dev.faultline.program.kernel.ProcessKilledError;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.loader.ClassInitializer;
import dev.faultline.program.loader.GuestClassLoader;
import dev.faultline.program.runtime.AssertionLibraryCalls;
import dev.faultline.program.runtime.MemoryInterceptors;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.trace.CallSite;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Connects rewritten code to the parts of one process. */
final class GuestProcessBridge implements CurrentGuestProcess {

  /** The released name of the class, which keys its hash codes. */
  private static final String PLAIN_OBJECT =
      "dev.faultline.program.bridge.ObjectAdvice$PlainObject";

  static {
    ModuleAdvice.exportAll();
  }

  private final SimulatedKernel kernel;
  private final InterceptorRegistry handlers;
  private final ClassInitializer classes;
  private final MemoryInterceptors memory;
  private final PerProcessJdkStatics statics;
  private final WeakReferentRetainer retained = new WeakReferentRetainer();
  private final IdentityHashMap<Object, Object> monitors = new IdentityHashMap<>();
  private final List<PerProcessLinkage> linkages = new ArrayList<>();
  private final AssertionLibraryCalls assertions;
  private long threadIds;

  GuestProcessBridge(
      SimulatedKernel kernel,
      InterceptorRegistry handlers,
      ClassInitializer classes,
      MemoryInterceptors memory) {
    this.memory = memory;
    this.kernel = kernel;
    this.handlers = handlers;
    this.classes = classes;
    this.assertions = new AssertionLibraryCalls(kernel);

    this.statics = new PerProcessJdkStatics(handlers);
  }

  @Override
  public long nanoTime() {
    return kernel.timers().nanoTime();
  }

  @Override
  public long epochNanos() {
    return kernel.timers().epochNanos();
  }

  @Override
  public long heapBytes() {
    return kernel.spec().memory().heapBytes();
  }

  @Override
  public long directBytes() {
    return kernel.spec().memory().directBytes();
  }

  @Override
  public long reallocate(long address, long bytes) {
    return memory.resize(address, bytes);
  }

  @Override
  public @Nullable Object call(int handler, Object[] arguments) throws Throwable {
    return handlers.call(handler, arguments);
  }

  @Override
  public @Nullable Object callAssertionLibrary(
      String owner, String method, @Nullable Object[] arguments) {
    return assertions.call(owner, method, arguments);
  }

  @Override
  public Throwable unsupported(String method) {
    return kernel.unsupported("the native method " + method);
  }

  @Override
  public @Nullable Object getStatic(String field) throws Throwable {
    return statics.get(field);
  }

  @Override
  public void putStatic(String field, @Nullable Object value) throws Throwable {
    statics.put(field, value);
  }

  @Override
  public void initialize(int classId) {
    classes.initialize(classId);
  }

  @Override
  public void initialize(Class<?> type) {
    classes.initialize(type);
  }

  @Override
  public void preempt() {
    if (InstrumentationHooks.isInGuest()) {
      kernel.scheduler().preempt();
    }
  }

  @Override
  public void atSwitchPoint(String frame, boolean isAfter) {
    if (InstrumentationHooks.isInGuest()) {
      kernel
          .callSites()
          .atSwitchPoint(frame, isAfter ? CallSite.Point.AFTER : CallSite.Point.BEFORE);
    }
  }

  @Override
  public void cover(int block) {
    if (InstrumentationHooks.isInGuest()) {
      kernel.callSites().coverage().add(block);
    }
  }

  @Override
  public void busyLoop() {
    kernel.requireAlive();
    kernel.fail(
        FailureKind.HANG,
        "loops without waiting or synchronizing at " + GuestStackTraceFormatter.caller(),
        GuestStackTraceFormatter.current());
    throw new ProcessKilledError();
  }

  @Override
  public void requireAlive() {
    kernel.requireAlive();
  }

  @Override
  public int nextIdentityHash(Class<?> type) {
    String name = type == ObjectIdentityAdvice.PlainObject.class ? PLAIN_OBJECT : type.getName();
    return kernel.random(type.isHidden() ? "hidden class" : name).nextInt(1, Integer.MAX_VALUE);
  }

  @Override
  public void adopt(Thread thread) {
    SplittableRandom random = kernel.random("threads");
    JdkInternals.guestId(thread, ++threadIds);
    JdkInternals.randomSeed(thread, random.nextLong());
    JdkInternals.randomSecondarySeed(thread, random.nextInt() | 1);
    JdkInternals.randomProbe(thread, 1);
  }

  @Override
  public Thread[] threads() {
    return kernel
        .scheduler()
        .threads()
        .filter(thread -> !thread.isVirtual())
        .toArray(Thread[]::new);
  }

  @Override
  public void retain(Object reference, Object referent) {
    // Linking a lambda for RealMachineAccess.call would create a weak reference in turn.
    InstrumentationHooks.enterHost();
    try {
      retained.add(reference, referent);
    } finally {
      InstrumentationHooks.exitHost();
    }
  }

  @Override
  public Object monitorOf(Object shared) {
    return monitors.computeIfAbsent(shared, first -> new Object());
  }

  @Override
  public boolean isOnClassPath(Class<?> type) {
    return type.getClassLoader() instanceof GuestClassLoader;
  }

  @Override
  public void linked(PerProcessLinkage linkage) {
    linkages.add(linkage);
  }

  /** Lets go of the guest's objects, because the JDK's caches may keep this process for a while. */
  void release() {
    retained.clear();
    monitors.clear();
    linkages.forEach(PerProcessLinkage::unlink);
  }
}
