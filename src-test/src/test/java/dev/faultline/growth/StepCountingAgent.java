package dev.faultline.growth;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes all classes, the JDK's included, report to {@link StepCounter}: each method entry, backward
 * jump and array copy. The work between two reports is bounded by the length of a method.
 */
public final class StepCountingAgent implements ClassFileTransformer {
  private static final String COUNTER = Type.getInternalName(StepCounter.class);

  private StepCountingAgent() {}

  public static void premain(String options, Instrumentation instrumentation)
      throws UnmodifiableClassException {
    // Initializes the counter on the main thread, before any class reports to it.
    StepCounter.step();
    instrumentation.addTransformer(new StepCountingAgent(), true);
    instrumentation.retransformClasses(
        Arrays.stream(instrumentation.getAllLoadedClasses())
            .filter(instrumentation::isModifiableClass)
            .toArray(Class<?>[]::new));
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      String name,
      @Nullable Class<?> redefined,
      ProtectionDomain domain,
      byte[] bytes) {
    if (name.equals(COUNTER) || name.startsWith("org/objectweb/asm/")) {
      return null;
    }
    try {
      return instrument(bytes);
    } catch (RuntimeException e) {
      // The JVM would ignore the exception, and the class's work would go uncounted.
      new IllegalStateException("cannot count the steps of " + name, e).printStackTrace();
      Runtime.getRuntime().halt(1);
      throw e;
    }
  }

  private static byte[] instrument(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return new CountingMethod(
                super.visitMethod(access, name, descriptor, signature, exceptions));
          }
        },
        0);
    return writer.toByteArray();
  }

  private static final class CountingMethod extends MethodVisitor {
    private final Set<Label> passed = new HashSet<>();

    CountingMethod(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      report("step", "()V");
    }

    @Override
    public void visitLabel(Label label) {
      passed.add(label);
      super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
      if (passed.contains(target)) {
        report("step", "()V");
      }
      super.visitJumpInsn(opcode, target);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if (owner.equals("java/lang/System") && name.equals("arraycopy")) {
        super.visitInsn(Opcodes.DUP);
        report("copy", "(I)V");
      }
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      super.visitMaxs(maxStack + 1, maxLocals);
    }

    private void report(String method, String descriptor) {
      super.visitMethodInsn(Opcodes.INVOKESTATIC, COUNTER, method, descriptor, false);
    }
  }
}
