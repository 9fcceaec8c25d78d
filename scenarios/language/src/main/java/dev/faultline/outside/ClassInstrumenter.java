package dev.faultline.outside;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Instruments a class so that it reports nondeterministic JDK calls to {@link NondeterminismHooks}.
 * Its behavior and line numbers do not change.
 */
final class ClassInstrumenter extends ClassVisitor {
  private final String parent;
  private final SyntheticBridgeMethods bridges;

  private ClassInstrumenter(ClassReader source, ClassVisitor next) {
    super(Opcodes.ASM9, next);
    this.parent = source.getSuperName();
    this.bridges = new SyntheticBridgeMethods(source);
  }

  /**
   * Returns the instrumented class file; the same array if the class makes no nondeterministic call
   * or would exceed the JVM's size limits.
   */
  static byte[] rewritten(byte[] classFile) {
    ClassReader source;
    try {
      source = new ClassReader(classFile);
    } catch (IllegalArgumentException newerThanWeKnow) {
      return classFile;
    }
    if (!hasNondeterministicCalls(source)) {
      return classFile;
    }
    ClassWriter result = new ClassWriter(source, ClassWriter.COMPUTE_MAXS);
    source.accept(new ClassInstrumenter(source, result), 0);
    try {
      return result.toByteArray();
    } catch (MethodTooLargeException | ClassTooLargeException noRoomForMore) {
      return classFile;
    }
  }

  /** Scans only the constant pool, which is fast and rules out most classes. */
  private static boolean hasNondeterministicCalls(ClassReader source) {
    char[] buffer = new char[source.getMaxStringLength()];
    for (int i = 1; i < source.getItemCount(); i++) {
      int item = source.getItem(i);
      if (item > 0 && isMethod(source.readByte(item - 1))) {
        int name = source.getItem(source.readUnsignedShort(item + 2));
        if (JdkCallKind.of(
                source.readClass(item, buffer),
                source.readUTF8(name, buffer),
                source.readUTF8(name + 2, buffer))
            != JdkCallKind.NONE) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns whether a constant-pool tag is Methodref or InterfaceMethodref. */
  private static boolean isMethod(int tag) {
    return tag == 10 || tag == 11;
  }

  /** Makes a subclass of Random extend {@link InstrumentedRandom} instead. */
  @Override
  public void visit(
      int version,
      int access,
      String name,
      @Nullable String signature,
      @Nullable String superName,
      String @Nullable [] interfaces) {
    String above =
        JdkCallRewriter.RANDOM.equals(superName) ? JdkCallRewriter.WATCHED_RANDOM : superName;
    super.visit(version, access, name, signature, above, interfaces);
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    return new JdkCallRewriter(
        super.visitMethod(access, name, descriptor, signature, exceptions), parent, bridges);
  }

  @Override
  public void visitEnd() {
    bridges.write(cv, parent);
    super.visitEnd();
  }
}
