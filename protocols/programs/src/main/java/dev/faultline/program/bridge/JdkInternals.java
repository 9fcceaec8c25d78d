package dev.faultline.program.bridge;

import java.io.FileDescriptor;
import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/**
 * Access to the internals of the JDK. The bodies are {@linkplain GeneratedJdkAccessor generated},
 * so these methods work only in a worker JVM.
 */
public final class JdkInternals {

  private static final String THREAD = "java.lang.Thread.";
  private static final String VIRTUAL = "java.lang.VirtualThread.";
  private static final String CLASS = "java.lang.Class.";
  private static final String UNSAFE = "jdk.internal.misc.Unsafe.";

  private JdkInternals() {}

  // Threads.

  @GeneratedJdkAccessor(THREAD + "currentCarrierThread")
  public static native Thread currentCarrierThread();

  @GeneratedJdkAccessor(THREAD + InstrumentationHooks.PREFIX + "facade")
  public static native @Nullable Thread facade(Thread virtual);

  @GeneratedJdkAccessor(THREAD + InstrumentationHooks.PREFIX + "facade")
  public static native void facade(Thread virtual, Thread facade);

  @GeneratedJdkAccessor(THREAD + InstrumentationHooks.PREFIX + "backing")
  public static native @Nullable Thread backing(Thread facade);

  @GeneratedJdkAccessor(THREAD + InstrumentationHooks.PREFIX + "backing")
  public static native void backing(Thread facade, Thread virtual);

  @GeneratedJdkAccessor(THREAD + InstrumentationHooks.PREFIX + "id")
  public static native long guestId(Thread thread);

  @GeneratedJdkAccessor(THREAD + InstrumentationHooks.PREFIX + "id")
  public static native void guestId(Thread thread, long id);

  @GeneratedJdkAccessor(THREAD + "getAllThreads")
  public static native Thread[] allThreads();

  @GeneratedJdkAccessor(THREAD + "interrupted")
  public static native boolean isInterrupted(Thread thread);

  @GeneratedJdkAccessor(THREAD + "nioBlocker")
  public static native void nioBlocker(Thread thread, @Nullable Object blocker);

  @GeneratedJdkAccessor(THREAD + "threadLocalRandomProbe")
  public static native void randomProbe(Thread thread, int probe);

  @GeneratedJdkAccessor(THREAD + "threadLocalRandomSeed")
  public static native void randomSeed(Thread thread, long seed);

  @GeneratedJdkAccessor(THREAD + "threadLocalRandomSecondarySeed")
  public static native void randomSecondarySeed(Thread thread, int seed);

  @GeneratedJdkAccessor(THREAD + "dispatchUncaughtException")
  public static native void dispatchUncaught(Thread thread, Throwable thrown);

  @GeneratedJdkAccessor(VIRTUAL + "<init>")
  public static native Thread newVirtualThread(
      Executor scheduler, @Nullable String name, int characteristics, Runnable task);

  @GeneratedJdkAccessor(VIRTUAL + "scheduler")
  public static native Executor scheduler(Object virtual);

  @GeneratedJdkAccessor(VIRTUAL + "state")
  public static native int state(Object virtual);

  @GeneratedJdkAccessor(VIRTUAL + "onWaitingList")
  public static native boolean isOnUnblockList(Object virtual);

  @GeneratedJdkAccessor(VIRTUAL + "onWaitingList")
  public static native void isOnUnblockList(Object virtual, boolean value);

  @GeneratedJdkAccessor(VIRTUAL + "takeVirtualThreadListToUnblock")
  public static native Thread takeUnblockList();

  @GeneratedJdkAccessor(VIRTUAL + "next")
  public static native @Nullable Thread nextToUnblock(Object virtual);

  @GeneratedJdkAccessor(VIRTUAL + "next")
  public static native void nextToUnblock(Object virtual, @Nullable Object next);

  @GeneratedJdkAccessor(VIRTUAL + "unblock")
  public static native void unblock(Object virtual);

  @GeneratedJdkAccessor("jdk.internal.vm.Continuation.pin")
  public static native void pin();

  @GeneratedJdkAccessor("jdk.internal.vm.Continuation.unpin")
  public static native void unpin();

  @GeneratedJdkAccessor("jdk.internal.vm.ThreadSnapshot.of")
  public static native Object snapshot(Thread thread);

  @GeneratedJdkAccessor("jdk.internal.vm.ThreadSnapshot.blockedOn")
  public static native @Nullable Object blockedOn(Object snapshot);

  @GeneratedJdkAccessor("jdk.internal.vm.ThreadSnapshot.locks")
  public static native Object[] monitors(Object snapshot);

  @GeneratedJdkAccessor("jdk.internal.vm.ThreadSnapshot$ThreadLock.lockObject")
  public static native @Nullable Object lockedObject(Object monitor);

  @GeneratedJdkAccessor(
      "java.util.concurrent.locks.AbstractOwnableSynchronizer.exclusiveOwnerThread")
  public static native @Nullable Thread owner(AbstractOwnableSynchronizer lock);

  @GeneratedJdkAccessor("java.util.concurrent.ForkJoinPool.<init>")
  public static native ForkJoinPool newCommonPool(byte unused);

  @GeneratedJdkAccessor("java.lang.ApplicationShutdownHooks.runHooks")
  public static native void runShutdownHooks();

  @GeneratedJdkAccessor("java.lang.Throwable.stackTrace")
  public static native void stackTrace(Throwable thrown, StackTraceElement[] frames);

  @GeneratedJdkAccessor("java.lang.StackTraceElement.methodName")
  public static native void methodName(StackTraceElement frame, String name);

  // Signals.

  @GeneratedJdkAccessor("jdk.internal.misc.Signal.handlers")
  public static native Hashtable<?, ?> signalHandlers();

  @GeneratedJdkAccessor("jdk.internal.misc.Signal.signals")
  public static native Hashtable<?, ?> signals();

  @GeneratedJdkAccessor("jdk.internal.misc.Signal.dispatch")
  public static native void dispatchSignal(int number);

  // Classes.

  @GeneratedJdkAccessor(CLASS + InstrumentationHooks.PREFIX + "hashOffset")
  public static native long hashOffset(Class<?> type);

  @GeneratedJdkAccessor(CLASS + InstrumentationHooks.PREFIX + "hashOffset")
  public static native void hashOffset(Class<?> type, long offset);

  @GeneratedJdkAccessor(CLASS + InstrumentationHooks.PREFIX + "nameHash")
  public static native int classHash(Class<?> type);

  @GeneratedJdkAccessor(CLASS + InstrumentationHooks.PREFIX + "nameHash")
  public static native void classHash(Class<?> type, int hash);

  @GeneratedJdkAccessor(CLASS + InstrumentationHooks.PREFIX + "generatedState")
  public static native int generatedState(Class<?> type);

  @GeneratedJdkAccessor(CLASS + InstrumentationHooks.PREFIX + "generatedState")
  public static native void generatedState(Class<?> type, int state);

  @GeneratedJdkAccessor(CLASS + "protectionDomain")
  public static native void protectionDomain(Class<?> type, @Nullable ProtectionDomain domain);

  @GeneratedJdkAccessor("java.lang.ClassLoader.classes")
  public static native List<Class<?>> definedClasses(ClassLoader loader);

  /** Null makes the loader take all its settings for assertions from the JVM's options again. */
  @GeneratedJdkAccessor("java.lang.ClassLoader.classAssertionStatus")
  public static native void classAssertionStatus(
      ClassLoader loader, @Nullable Map<String, Boolean> status);

  @GeneratedJdkAccessor("java.lang.reflect.Proxy$ProxyBuilder.nextUniqueNumber")
  public static native AtomicLong nextProxyClassNumber();

  @GeneratedJdkAccessor("java.lang.reflect.Proxy$ProxyBuilder.counter")
  public static native AtomicInteger lastProxyModuleNumber();

  @GeneratedJdkAccessor("java.lang.reflect.Method.root")
  public static native @Nullable Method root(Method method);

  @GeneratedJdkAccessor("java.lang.invoke.CallSite.makeSite")
  public static native CallSite makeCallSite(
      MethodHandle bootstrap, String name, MethodType type, Object arguments, Class<?> caller);

  @GeneratedJdkAccessor("java.lang.invoke.ConstantBootstraps.makeConstant")
  public static native @Nullable Object makeConstant(
      MethodHandle bootstrap, String name, Class<?> type, Object arguments, Class<?> caller);

  @GeneratedJdkAccessor("java.lang.runtime.SwitchBootstraps$ResolvedEnumLabels.enumDescs")
  public static native Enum.EnumDesc<?>[] enumLabels(Object labels);

  @GeneratedJdkAccessor(CLASS + "forName0")
  public static native Class<?> forName(
      String name, boolean initialize, ClassLoader loader, Class<?> caller);

  @GeneratedJdkAccessor(CLASS + "getDeclaredMethods0")
  public static native Method[] declaredMethods(Class<?> type, boolean publicOnly);

  @GeneratedJdkAccessor(CLASS + "getDeclaredConstructors0")
  public static native Constructor<?>[] declaredConstructors(Class<?> type, boolean publicOnly);

  @GeneratedJdkAccessor(CLASS + "getDeclaredFields0")
  public static native Field[] declaredFields(Class<?> type, boolean publicOnly);

  @GeneratedJdkAccessor("java.lang.reflect.Field.modifiers")
  public static native void modifiers(Field field, int modifiers);

  @GeneratedJdkAccessor("java.lang.reflect.Method.modifiers")
  public static native void modifiers(Method method, int modifiers);

  @GeneratedJdkAccessor("java.io.ObjectStreamClass.hasStaticInitializer")
  public static native boolean hasStaticInitializer(Class<?> type);

  @GeneratedJdkAccessor("java.lang.Module.addExportsToAllUnnamed0")
  public static native void exportToUnnamed(Module module, String packageName);

  @GeneratedJdkAccessor("java.lang.invoke.MethodHandles$Lookup.IMPL_LOOKUP")
  public static native MethodHandles.Lookup trustedLookup();

  @GeneratedJdkAccessor("java.lang.ClassLoader.defineClass1")
  public static native Class<?> defineClass(
      ClassLoader loader,
      String name,
      byte[] bytes,
      int offset,
      int length,
      ProtectionDomain domain,
      String source);

  @GeneratedJdkAccessor("java.lang.ClassLoader.defineClass0")
  public static native Class<?> defineClass(
      ClassLoader loader,
      Class<?> lookup,
      String name,
      byte[] bytes,
      int offset,
      int length,
      ProtectionDomain domain,
      boolean initialize,
      int flags,
      Object data);

  @GeneratedJdkAccessor("jdk.internal.misc.MethodFinder.findMainMethod")
  public static native @Nullable Method findMain(Class<?> type);

  @GeneratedJdkAccessor("sun.security.jca.Providers.providerList")
  public static native Object securityProviders();

  @GeneratedJdkAccessor("java.security.Security.props")
  public static native Properties securityProperties();

  // Memory and I/O.

  @GeneratedJdkAccessor(UNSAFE + "getUnsafe")
  public static native Object unsafe();

  @GeneratedJdkAccessor(UNSAFE + "park")
  public static native void park(Object unsafe, boolean isAbsolute, long time);

  @GeneratedJdkAccessor(UNSAFE + "unpark")
  public static native void unpark(Object unsafe, Object thread);

  @GeneratedJdkAccessor(UNSAFE + "objectFieldOffset")
  public static native long fieldOffset(Object unsafe, Class<?> type, String name);

  @GeneratedJdkAccessor(UNSAFE + "staticFieldOffset")
  public static native long staticFieldOffset(Object unsafe, Field field);

  @GeneratedJdkAccessor(UNSAFE + "getInt")
  public static native int getInt(Object unsafe, Object object, long offset);

  @GeneratedJdkAccessor(UNSAFE + "getLong")
  public static native long getLong(Object unsafe, Object object, long offset);

  @GeneratedJdkAccessor(UNSAFE + "getReference")
  public static native Object getReference(Object unsafe, Object object, long offset);

  @GeneratedJdkAccessor(UNSAFE + "allocateInstance")
  public static native Object allocateInstance(Object unsafe, Class<?> type);

  @GeneratedJdkAccessor(UNSAFE + "putInt")
  public static native void putInt(Object unsafe, Object object, long offset, int value);

  @GeneratedJdkAccessor(UNSAFE + "putLong")
  public static native void putLong(Object unsafe, Object object, long offset, long value);

  @GeneratedJdkAccessor(UNSAFE + "putReference")
  public static native void putReference(
      Object unsafe, Object object, long offset, @Nullable Object value);

  @GeneratedJdkAccessor(UNSAFE + "setMemory")
  public static native void fill(Object unsafe, long address, long bytes, byte value);

  @GeneratedJdkAccessor(UNSAFE + "reallocateMemory")
  public static native long reallocate(Object unsafe, long address, long bytes);

  /** Calls madvise(2) with {@code MADV_DONTNEED}. */
  @GeneratedJdkAccessor("java.nio.MappedMemoryUtils.unload0")
  public static native void discardPages(long address, long bytes);

  @GeneratedJdkAccessor("jdk.internal.foreign.SegmentFactories.makeNativeSegmentUnchecked")
  public static native Object segment(long address, long bytes);

  @GeneratedJdkAccessor("jdk.internal.foreign.NativeMemorySegmentImpl.address")
  public static native long segmentAddress(Object segment);

  @GeneratedJdkAccessor("jdk.internal.foreign.FunctionDescriptorImpl.toMethodType")
  public static native MethodType methodType(Object functionDescriptor);

  @GeneratedJdkAccessor("jdk.internal.misc.VM.getNanoTimeAdjustment")
  public static native long nanosSince(long epochSecond);

  @GeneratedJdkAccessor("java.nio.Bits.RESERVED_MEMORY")
  public static native AtomicLong directBufferBytes();

  @GeneratedJdkAccessor("java.nio.DirectByteBuffer.<init>")
  public static native ByteBuffer memory(long address, long length);

  @GeneratedJdkAccessor("java.io.FileDescriptor.fd")
  public static native int number(FileDescriptor descriptor);

  @GeneratedJdkAccessor("java.io.FileDescriptor.fd")
  public static native void number(FileDescriptor descriptor, int number);

  @GeneratedJdkAccessor("java.io.FileDescriptor.append")
  public static native void appends(FileDescriptor descriptor, boolean appends);

  @GeneratedJdkAccessor("sun.nio.fs.UnixException.<init>")
  public static native Exception unixException(int errno);

  @GeneratedJdkAccessor("sun.nio.fs.UnixMountEntry.<init>")
  public static native Object newMountEntry();

  @GeneratedJdkAccessor("java.net.NetworkInterface.<init>")
  public static native NetworkInterface newInterface(
      String name, int index, InetAddress[] addresses);

  @GeneratedJdkAccessor("java.net.NetworkInterface.childs")
  public static native void subInterfaces(NetworkInterface parent, NetworkInterface[] children);

  @GeneratedJdkAccessor("java.net.NetworkInterface.displayName")
  public static native void displayName(NetworkInterface owner, String name);

  @GeneratedJdkAccessor("java.net.NetworkInterface.bindings")
  public static native void bindings(NetworkInterface owner, InterfaceAddress[] bindings);

  @GeneratedJdkAccessor("java.net.InterfaceAddress.<init>")
  public static native InterfaceAddress newInterfaceAddress();

  @GeneratedJdkAccessor("java.net.InterfaceAddress.maskLength")
  public static native void prefixLength(InterfaceAddress binding, short bits);

  @GeneratedJdkAccessor("java.net.InterfaceAddress.broadcast")
  public static native void broadcast(InterfaceAddress binding, Inet4Address address);

  @GeneratedJdkAccessor("java.net.InterfaceAddress.address")
  public static native void address(InterfaceAddress binding, InetAddress address);

  @GeneratedJdkAccessor("java.nio.Buffer.address")
  public static native long address(Object buffer);

  @GeneratedJdkAccessor("sun.nio.ch.UnixFileDispatcherImpl.map0")
  public static native long map(
      FileDescriptor file, int mode, long offset, long length, boolean isPersistentMemory);

  @GeneratedJdkAccessor("sun.nio.ch.UnixFileDispatcherImpl.unmap0")
  public static native int unmap(long address, long length);

  @GeneratedJdkAccessor("java.nio.channels.spi.AbstractInterruptibleChannel.trySetTarget")
  public static native void interruptedBy(Object channel, Thread thread);

  @GeneratedJdkAccessor("sun.net.ConnectionResetException.<init>")
  public static native SocketException connectionReset(String message);

  @GeneratedJdkAccessor("sun.nio.ch.EPoll.SIZEOF_EPOLLEVENT")
  public static native int epollEventSize();

  @GeneratedJdkAccessor("sun.nio.ch.EPoll.OFFSETOF_FD")
  public static native int epollDescriptorOffset();
}
