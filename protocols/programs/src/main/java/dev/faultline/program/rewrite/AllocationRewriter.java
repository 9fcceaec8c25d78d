package dev.faultline.program.rewrite;

import dev.faultline.program.bridge.MemoryAdvice;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Shows allocations of arrays and of native memory to the simulator. */
final class AllocationRewriter {

  private AllocationRewriter() {}

  /**
   * The internal {@code Unsafe} has no handlers, because the JDK's own allocations outlive
   * processes. A guest's calls are replaced instead.
   */
  static void redirectNativeMemory(MethodNode method) {
    for (AbstractInsnNode each : method.instructions) {
      if (each instanceof MethodInsnNode call
          && call.owner.equals("jdk/internal/misc/Unsafe")
          && call.name.matches("(allocate|reallocate|free)Memory")) {
        call.setOpcode(Opcodes.INVOKESTATIC);
        call.owner = Type.getInternalName(MemoryAdvice.class);
        call.desc = call.desc.replace("(", "(" + BytecodeHelpers.OBJECT);
      }
    }
  }

  /** Compares the size of new arrays with the simulated heap; see {@link MemoryAdvice}. */
  static void checkArrays(MethodNode method) {
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if ((each.getOpcode() == Opcodes.NEWARRAY || each.getOpcode() == Opcodes.ANEWARRAY)
          && !isSmallConstant(each.getPrevious())) {
        method.instructions.insertBefore(
            each,
            BytecodeHelpers.list(
                new InsnNode(Opcodes.ICONST_0 + shift(each)), BytecodeHelpers.hook("arrayLength")));
      }
    }
  }

  private static boolean isSmallConstant(AbstractInsnNode length) {
    return length.getOpcode() >= Opcodes.ICONST_0 && length.getOpcode() <= Opcodes.SIPUSH;
  }

  /** The lowest two bits of the JVM's code for an element type are its size, as a power of two. */
  private static int shift(AbstractInsnNode allocation) {
    return allocation instanceof IntInsnNode primitive
        ? primitive.operand & 3
        : MemoryAdvice.REFERENCE_SHIFT;
  }
}
