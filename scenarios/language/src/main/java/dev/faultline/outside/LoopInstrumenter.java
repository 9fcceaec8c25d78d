package dev.faultline.outside;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Inserts a call of {@link DisposableClassLoader#checkOpen} before each backward jump. */
final class LoopInstrumenter extends ClassVisitor {
  private static final int MAJOR_VERSION_OFFSET = 6;

  private final Type owner;

  private LoopInstrumenter(String owner, ClassVisitor next) {
    super(Opcodes.ASM9, next);
    this.owner = Type.getObjectType(owner);
  }

  /** Returns the instrumented class file, or the same array if it cannot be instrumented. */
  static byte[] rewritten(byte[] classFile) {
    try {
      ClassReader source = new ClassReader(classFile);
      // Class literals need Java 5.
      if (source.readShort(MAJOR_VERSION_OFFSET) < Opcodes.V1_5) {
        return classFile;
      }
      ClassWriter result = new ClassWriter(source, ClassWriter.COMPUTE_MAXS);
      source.accept(new LoopInstrumenter(source.getClassName(), result), 0);
      return result.toByteArray();
    } catch (IllegalArgumentException | MethodTooLargeException | ClassTooLargeException e) {
      return classFile;
    }
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    return new MethodVisitor(
        api, super.visitMethod(access, name, descriptor, signature, exceptions)) {
      private final Set<Label> passed = new HashSet<>();

      @Override
      public void visitLabel(Label label) {
        passed.add(label);
        super.visitLabel(label);
      }

      @Override
      public void visitJumpInsn(int opcode, Label target) {
        if (passed.contains(target)) {
          visitLdcInsn(owner);
          visitMethodInsn(
              Opcodes.INVOKESTATIC,
              Type.getInternalName(DisposableClassLoader.class),
              "checkOpen",
              "(Ljava/lang/Class;)V",
              false);
        }
        super.visitJumpInsn(opcode, target);
      }
    };
  }
}
