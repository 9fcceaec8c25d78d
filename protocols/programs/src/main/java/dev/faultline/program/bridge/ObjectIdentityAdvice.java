package dev.faultline.program.bridge;

import java.lang.ref.PhantomReference;
import org.jspecify.annotations.Nullable;

/**
 * Makes identity hash codes and weak references independent of the JVM. The JVM's own identity hash
 * code is the same for all objects; the objects that are commonly hashed get better ones here.
 */
public final class ObjectIdentityAdvice {

  public static final String HASH_FIELD = InstrumentationHooks.PREFIX + "hash";

  private ObjectIdentityAdvice() {}

  /** What {@code new Object()} creates outside the carrier of a guest. */
  public static final class PlainObject {
    /** Where HotSpot has the identity hash code in the first word of an object. */
    private static final int HASH_SHIFT = 11;

    private int hash;

    /** Replaces the allocation in {@code new Object()}. */
    public static Object allocate() {
      if (!InstrumentationHooks.isOnCarrier()) {
        return new PlainObject();
      }
      Object object = new Object();
      Object unsafe = JdkInternals.unsafe();
      long hash = (long) InstrumentationHooks.nextIdentityHash(object) << HASH_SHIFT;
      JdkInternals.putLong(unsafe, object, 0, JdkInternals.getLong(unsafe, object, 0) | hash);
      return object;
    }

    @Override
    public int hashCode() {
      if (hash == 0) {
        hash = InstrumentationHooks.nextIdentityHash(this);
      }
      return hash;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other;
    }
  }

  @BytecodeAdvice(insteadOf = "java.lang.System.identityHashCode")
  public static int identityHashCode(@Nullable Object object) {
    if (object instanceof Enum<?> constant) {
      return hashOfName(constant.name());
    }
    if (object instanceof String || object instanceof Class || object instanceof PlainObject) {
      return object.hashCode();
    }
    long offset = object == null ? -1 : hashOffset(object.getClass());
    if (object == null || offset < 0) {
      return System.identityHashCode(object);
    }
    if (JdkInternals.getInt(JdkInternals.unsafe(), object, offset) == 0) {
      JdkInternals.putInt(
          JdkInternals.unsafe(), object, offset, InstrumentationHooks.nextIdentityHash(object));
    }
    return JdkInternals.getInt(JdkInternals.unsafe(), object, offset);
  }

  private static long hashOffset(Class<?> type) {
    if (type.getClassLoader() == null || type.isArray()) {
      return -1;
    }
    if (JdkInternals.hashOffset(type) == 0) {
      try {
        JdkInternals.hashOffset(
            type, JdkInternals.fieldOffset(JdkInternals.unsafe(), type, HASH_FIELD));
      } catch (InternalError noSuchField) {
        JdkInternals.hashOffset(type, hashOffset(type.getSuperclass()));
      }
    }
    return JdkInternals.hashOffset(type);
  }

  /** The body of {@code Class.hashCode}. The names of generated classes depend on earlier runs. */
  public static int hashOfClass(Class<?> type) {
    if (JdkInternals.classHash(type) == 0) {
      JdkInternals.classHash(
          type,
          type.getSuperclass() == java.lang.reflect.Proxy.class ? 1 : hashOfName(type.getName()));
    }
    return JdkInternals.classHash(type);
  }

  /**
   * {@code String.hashCode} cannot be called this early. A slash begins a hidden class's address.
   */
  private static int hashOfName(String name) {
    int hash = 0;
    for (int i = 0; i < name.length() && name.charAt(i) != '/'; i++) {
      hash = 31 * hash + name.charAt(i);
    }
    return hash;
  }

  /** The garbage collector must not decide what a guest sees, so references are never cleared. */
  @BytecodeAdvice(
      after = {
        "java.lang.ref.WeakReference.<init>",
        "java.lang.ref.SoftReference.<init>",
        "java.lang.ref.PhantomReference.<init>"
      })
  public static void referenceCreated(Object reference, @Nullable Object referent) {
    if (referent != null && InstrumentationHooks.isInGuest() && !isJdkCleaner(reference)) {
      InstrumentationHooks.guest.retain(reference, referent);
    }
  }

  private static boolean isJdkCleaner(Object reference) {
    return reference instanceof PhantomReference
        && reference.getClass() != PhantomReference.class
        && reference.getClass().getClassLoader() == null;
  }

  /** Only guests map files, into memory that the garbage collector must not unmap. */
  @BytecodeAdvice(insteadOf = "sun.nio.ch.UnixFileDispatcherImpl.unmap0")
  public static int unmap(long address, long length) {
    return InstrumentationHooks.isInGuest() ? JdkInternals.unmap(address, length) : 0;
  }
}
