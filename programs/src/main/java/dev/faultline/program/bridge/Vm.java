package dev.faultline.program.bridge;

import java.io.FileDescriptor;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/**
 * Access to the internals of the JDK. The bodies are {@linkplain Accessor generated}, so these
 * methods work only in a worker JVM.
 */
public final class Vm {

  private static final String THREAD = "java.lang.Thread.";
  private static final String VIRTUAL = "java.lang.VirtualThread.";
  private static final String CLASS = "java.lang.Class.";
  private static final String UNSAFE = "jdk.internal.misc.Unsafe.";

  private Vm() {}

  // Threads.

  @Accessor(THREAD + "currentCarrierThread")
  public static native Thread currentCarrierThread();

  @Accessor(THREAD + Hooks.PREFIX + "facade")
  public static native @Nullable Thread facade(Thread virtual);

  @Accessor(THREAD + Hooks.PREFIX + "facade")
  public static native void facade(Thread virtual, Thread facade);

  @Accessor(THREAD + Hooks.PREFIX + "backing")
  public static native @Nullable Thread backing(Thread facade);

  @Accessor(THREAD + Hooks.PREFIX + "backing")
  public static native void backing(Thread facade, Thread virtual);

  @Accessor(THREAD + Hooks.PREFIX + "id")
  public static native long guestId(Thread thread);

  @Accessor(THREAD + Hooks.PREFIX + "id")
  public static native void guestId(Thread thread, long id);

  @Accessor(THREAD + "getAllThreads")
  public static native Thread[] allThreads();

  @Accessor(THREAD + "interrupted")
  public static native boolean isInterrupted(Thread thread);

  @Accessor(THREAD + "nioBlocker")
  public static native void nioBlocker(Thread thread, @Nullable Object blocker);

  @Accessor(THREAD + "threadLocalRandomProbe")
  public static native void randomProbe(Thread thread, int probe);

  @Accessor(THREAD + "threadLocalRandomSeed")
  public static native void randomSeed(Thread thread, long seed);

  @Accessor(THREAD + "threadLocalRandomSecondarySeed")
  public static native void randomSecondarySeed(Thread thread, int seed);

  @Accessor(THREAD + "dispatchUncaughtException")
  public static native void dispatchUncaught(Thread thread, Throwable thrown);

  @Accessor(VIRTUAL + "<init>")
  public static native Thread newVirtualThread(
      Executor scheduler, @Nullable String name, int characteristics, Runnable task);

  @Accessor(VIRTUAL + "scheduler")
  public static native Executor scheduler(Object virtual);

  @Accessor(VIRTUAL + "state")
  public static native int state(Object virtual);

  @Accessor(VIRTUAL + "onWaitingList")
  public static native boolean isOnUnblockList(Object virtual);

  @Accessor(VIRTUAL + "onWaitingList")
  public static native void isOnUnblockList(Object virtual, boolean value);

  @Accessor(VIRTUAL + "takeVirtualThreadListToUnblock")
  public static native Thread takeUnblockList();

  @Accessor(VIRTUAL + "next")
  public static native @Nullable Thread nextToUnblock(Object virtual);

  @Accessor(VIRTUAL + "next")
  public static native void nextToUnblock(Object virtual, @Nullable Object next);

  @Accessor(VIRTUAL + "unblock")
  public static native void unblock(Object virtual);

  @Accessor("jdk.internal.vm.Continuation.pin")
  public static native void pin();

  @Accessor("jdk.internal.vm.Continuation.unpin")
  public static native void unpin();

  @Accessor("jdk.internal.vm.ThreadSnapshot.of")
  public static native Object snapshot(Thread thread);

  @Accessor("jdk.internal.vm.ThreadSnapshot.blockedOn")
  public static native @Nullable Object blockedOn(Object snapshot);

  @Accessor("jdk.internal.vm.ThreadSnapshot.locks")
  public static native Object[] monitors(Object snapshot);

  @Accessor("jdk.internal.vm.ThreadSnapshot$ThreadLock.lockObject")
  public static native @Nullable Object lockedObject(Object monitor);

  @Accessor("java.util.concurrent.locks.AbstractOwnableSynchronizer.exclusiveOwnerThread")
  public static native @Nullable Thread owner(AbstractOwnableSynchronizer lock);

  @Accessor("java.util.concurrent.ForkJoinPool.<init>")
  public static native ForkJoinPool newCommonPool(byte unused);

  @Accessor("java.lang.ApplicationShutdownHooks.runHooks")
  public static native void runShutdownHooks();

  // Classes.

  @Accessor(CLASS + Hooks.PREFIX + "hashOffset")
  public static native long hashOffset(Class<?> type);

  @Accessor(CLASS + Hooks.PREFIX + "hashOffset")
  public static native void hashOffset(Class<?> type, long offset);

  @Accessor(CLASS + Hooks.PREFIX + "nameHash")
  public static native int classHash(Class<?> type);

  @Accessor(CLASS + Hooks.PREFIX + "nameHash")
  public static native void classHash(Class<?> type, int hash);

  @Accessor(CLASS + "forName0")
  public static native Class<?> forName(
      String name, boolean initialize, ClassLoader loader, Class<?> caller);

  @Accessor(CLASS + "getDeclaredMethods0")
  public static native Method[] declaredMethods(Class<?> type, boolean publicOnly);

  @Accessor(CLASS + "getDeclaredConstructors0")
  public static native Constructor<?>[] declaredConstructors(Class<?> type, boolean publicOnly);

  @Accessor(CLASS + "getDeclaredFields0")
  public static native Field[] declaredFields(Class<?> type, boolean publicOnly);

  @Accessor("java.lang.reflect.Field.modifiers")
  public static native void modifiers(Field field, int modifiers);

  @Accessor("java.lang.invoke.MethodHandles$Lookup.IMPL_LOOKUP")
  public static native MethodHandles.Lookup trustedLookup();

  @Accessor("java.lang.ClassLoader.defineClass1")
  public static native Class<?> defineClass(
      ClassLoader loader,
      String name,
      byte[] bytes,
      int offset,
      int length,
      ProtectionDomain domain,
      String source);

  @Accessor("java.lang.ClassLoader.defineClass0")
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

  @Accessor("jdk.internal.misc.MethodFinder.findMainMethod")
  public static native @Nullable Method findMain(Class<?> type);

  @Accessor("sun.security.jca.Providers.providerList")
  public static native Object securityProviders();

  @Accessor("java.security.Security.props")
  public static native Properties securityProperties();

  // Memory and I/O.

  @Accessor(UNSAFE + "getUnsafe")
  public static native Object unsafe();

  @Accessor(UNSAFE + "park")
  public static native void park(Object unsafe, boolean isAbsolute, long time);

  @Accessor(UNSAFE + "unpark")
  public static native void unpark(Object unsafe, Object thread);

  @Accessor(UNSAFE + "objectFieldOffset")
  public static native long fieldOffset(Object unsafe, Class<?> type, String name);

  @Accessor(UNSAFE + "getInt")
  public static native int getInt(Object unsafe, Object object, long offset);

  @Accessor(UNSAFE + "putInt")
  public static native void putInt(Object unsafe, Object object, long offset, int value);

  @Accessor(UNSAFE + "putLong")
  public static native void putLong(Object unsafe, Object object, long offset, long value);

  @Accessor(UNSAFE + "putReference")
  public static native void putReference(
      Object unsafe, Object object, long offset, @Nullable Object value);

  @Accessor(UNSAFE + "setMemory")
  public static native void fill(Object unsafe, long address, long bytes, byte value);

  @Accessor(UNSAFE + "reallocateMemory")
  public static native long reallocate(Object unsafe, long address, long bytes);

  @Accessor("jdk.internal.misc.VM.getNanoTimeAdjustment")
  public static native long nanosSince(long epochSecond);

  @Accessor("java.nio.DirectByteBuffer.<init>")
  public static native ByteBuffer memory(long address, long length);

  @Accessor("java.io.FileDescriptor.fd")
  public static native int number(FileDescriptor descriptor);

  @Accessor("java.io.FileDescriptor.fd")
  public static native void number(FileDescriptor descriptor, int number);

  @Accessor("java.io.FileDescriptor.append")
  public static native void appends(FileDescriptor descriptor, boolean appends);

  @Accessor("sun.nio.fs.UnixException.<init>")
  public static native Exception unixException(int errno);

  @Accessor("sun.nio.fs.UnixMountEntry.<init>")
  public static native Object newMountEntry();

  @Accessor("java.net.NetworkInterface.<init>")
  public static native NetworkInterface newInterface(
      String name, int index, InetAddress[] addresses);

  @Accessor("java.net.NetworkInterface.childs")
  public static native void subInterfaces(NetworkInterface parent, NetworkInterface[] children);

  @Accessor("java.net.NetworkInterface.displayName")
  public static native void displayName(NetworkInterface owner, String name);

  @Accessor("java.net.NetworkInterface.bindings")
  public static native void bindings(NetworkInterface owner, InterfaceAddress[] bindings);

  @Accessor("java.net.InterfaceAddress.<init>")
  public static native InterfaceAddress newInterfaceAddress();

  @Accessor("java.net.InterfaceAddress.maskLength")
  public static native void prefixLength(InterfaceAddress binding, short bits);

  @Accessor("java.net.InterfaceAddress.address")
  public static native void address(InterfaceAddress binding, InetAddress address);

  @Accessor("java.nio.Buffer.address")
  public static native long address(Object buffer);

  @Accessor("sun.nio.ch.UnixFileDispatcherImpl.unmap0")
  public static native int unmap(long address, long length);

  @Accessor("java.nio.channels.spi.AbstractInterruptibleChannel.trySetTarget")
  public static native void interruptedBy(Object channel, Thread thread);

  @Accessor("sun.net.ConnectionResetException.<init>")
  public static native SocketException connectionReset(String message);

  @Accessor("sun.nio.ch.EPoll.SIZEOF_EPOLLEVENT")
  public static native int epollEventSize();

  @Accessor("sun.nio.ch.EPoll.OFFSETOF_FD")
  public static native int epollDescriptorOffset();
}
