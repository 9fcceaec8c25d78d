package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.LLOAD;

import dev.faultline.program.bridge.DirtySectors;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reports stores through the JDK's internal {@code Unsafe} to {@link DirtySectors}. Its callers do
 * that, because the compiler replaces its methods with intrinsics.
 */
final class StoreRewriter {

  /** The classes through which buffers, memory segments and variable handles store. */
  static final Set<String> JDK_CALLERS =
      Set.of("jdk/internal/misc/ScopedMemoryAccess", "sun/misc/Unsafe");

  private static final Pattern STORE =
      Pattern.compile(
          "(?!.*Reference)(put|(weakC|c)ompareAnd|getAnd|copy(Swap)?Memory|setMemory).*");

  private StoreRewriter() {}

  static void rewrite(MethodNode method) {
    int free = method.maxLocals;
    for (AbstractInsnNode each : method.instructions) {
      if (each instanceof MethodInsnNode call
          && call.owner.equals("jdk/internal/misc/Unsafe")
          && STORE.matcher(call.name).matches()) {
        method.instructions.insertBefore(call, mark(call, free));
        method.maxLocals =
            Math.max(method.maxLocals, free + (Type.getArgumentsAndReturnSizes(call.desc) >> 2));
      }
    }
  }

  /** Moves the arguments to the free local variables, reports the store, and pushes them again. */
  private static InsnList mark(MethodInsnNode call, int free) {
    Type[] types = Type.getArgumentTypes(call.desc);
    int[] slots = new int[types.length];
    InsnList code = new InsnList();
    InsnList reload = new InsnList();
    for (int i = 0, slot = free; i < types.length; slot += types[i++].getSize()) {
      slots[i] = slot;
      code.insert(new VarInsnNode(types[i].getOpcode(ISTORE), slot));
      reload.add(new VarInsnNode(types[i].getOpcode(ILOAD), slot));
    }
    // A place is a base and an offset, or an address. A copy's target follows its source.
    boolean hasBase = types[0].equals(BytecodeHelpers.OBJECT);
    int offset = (hasBase ? 2 : 1) * (call.name.startsWith("copy") ? 2 : 1) - 1;
    code.add(
        BytecodeHelpers.list(
            hasBase
                ? new VarInsnNode(BytecodeHelpers.OBJECT.getOpcode(ILOAD), slots[offset - 1])
                : new InsnNode(ACONST_NULL),
            new VarInsnNode(LLOAD, slots[offset]),
            call.name.endsWith("Memory")
                ? new VarInsnNode(LLOAD, slots[offset + 1])
                : new LdcInsnNode((long) Long.BYTES),
            new MethodInsnNode(
                INVOKESTATIC,
                Type.getInternalName(DirtySectors.class),
                "mark",
                "(Ljava/lang/Object;JJ)V")));
    code.add(reload);
    return code;
  }
}
