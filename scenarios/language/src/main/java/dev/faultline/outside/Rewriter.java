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
 * Rewrites a class so that {@link Outside} is told of its calls into the JDK that lead out of a
 * simulation. What it does stays the same, and so do its lines.
 */
final class Rewriter extends ClassVisitor {
  private final String parent;
  private final Bridges bridges;

  private Rewriter(ClassReader source, ClassVisitor next) {
    super(Opcodes.ASM9, next);
    this.parent = source.getSuperName();
    this.bridges = new Bridges(source);
  }

  /**
   * A class file as it is to be loaded: the same when nothing in it leads outside, or when it has
   * no room for what would be added.
   */
  static byte[] rewritten(byte[] classFile) {
    ClassReader source;
    try {
      source = new ClassReader(classFile);
    } catch (IllegalArgumentException newerThanWeKnow) {
      return classFile;
    }
    if (!leadsOutside(source)) {
      return classFile;
    }
    ClassWriter result = new ClassWriter(source, ClassWriter.COMPUTE_MAXS);
    source.accept(new Rewriter(source, result), 0);
    try {
      return result.toByteArray();
    } catch (MethodTooLargeException | ClassTooLargeException noRoomForMore) {
      return classFile;
    }
  }

  /** Few classes do: their constants tell, without a look at the code. */
  private static boolean leadsOutside(ClassReader source) {
    char[] buffer = new char[source.getMaxStringLength()];
    for (int i = 1; i < source.getItemCount(); i++) {
      int item = source.getItem(i);
      if (item > 0 && isMethod(source.readByte(item - 1))) {
        int name = source.getItem(source.readUnsignedShort(item + 2));
        if (Treatment.of(
                source.readClass(item, buffer),
                source.readUTF8(name, buffer),
                source.readUTF8(name + 2, buffer))
            != Treatment.NONE) {
          return true;
        }
      }
    }
    return false;
  }

  /** Of the kinds of constants, the methods of classes and of interfaces. */
  private static boolean isMethod(int tag) {
    return tag == 10 || tag == 11;
  }

  /** A generator of the program's own has ours above it. */
  @Override
  public void visit(
      int version,
      int access,
      String name,
      @Nullable String signature,
      @Nullable String superName,
      String @Nullable [] interfaces) {
    String above = Calls.RANDOM.equals(superName) ? Calls.WATCHED_RANDOM : superName;
    super.visit(version, access, name, signature, above, interfaces);
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    return new Calls(
        super.visitMethod(access, name, descriptor, signature, exceptions), parent, bridges);
  }

  @Override
  public void visitEnd() {
    bridges.write(cv, parent);
    super.visitEnd();
  }
}
