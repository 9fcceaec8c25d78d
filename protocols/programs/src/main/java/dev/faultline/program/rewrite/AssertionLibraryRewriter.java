package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.IFNULL;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.POP;

import dev.faultline.program.kernel.AssertionLibraries;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Passes the calls of an assertion library to the process. The library's methods are rewritten and
 * not their callers, so that method references and reflection are covered too.
 */
final class AssertionLibraryRewriter {
  private AssertionLibraryRewriter() {}

  static void rewrite(ClassNode type, MethodNode method) {
    if (!isIntercepted(type, method)) {
      return;
    }
    LabelNode original = new LabelNode();
    InsnList code = BytecodeHelpers.list(new LdcInsnNode(type.name), new LdcInsnNode(method.name));
    code.add(arguments(Type.getArgumentTypes(method.desc)));
    code.add(BytecodeHelpers.hook("callAssertionLibrary"));
    code.add(BytecodeHelpers.list(new InsnNode(DUP), new JumpInsnNode(IFNULL, original)));
    code.add(BytecodeHelpers.unbox(Type.getReturnType(method.desc)));
    code.add(
        BytecodeHelpers.list(BytecodeHelpers.returning(method.desc), original, new InsnNode(POP)));
    method.instructions.insert(code);
  }

  private static boolean isIntercepted(ClassNode type, MethodNode method) {
    return switch (type.name) {
      case AssertionLibraries.OWN_ASSERT,
          AssertionLibraries.SDK_ASSERT,
          AssertionLibraries.SDK_LIFECYCLE ->
          BytecodeHelpers.has(method.access, ACC_PUBLIC)
              && BytecodeHelpers.has(method.access, ACC_STATIC);
      case AssertionLibraries.SDK_RANDOM -> method.name.equals("getRandom");
      default -> false;
    };
  }

  private static InsnList arguments(Type[] types) {
    InsnList code =
        BytecodeHelpers.list(
            new LdcInsnNode(types.length),
            new TypeInsnNode(ANEWARRAY, BytecodeHelpers.OBJECT.getInternalName()));
    for (int i = 0, slot = 0; i < types.length; slot += types[i++].getSize()) {
      code.add(
          BytecodeHelpers.list(
              new InsnNode(DUP),
              new LdcInsnNode(i),
              new VarInsnNode(types[i].getOpcode(ILOAD), slot)));
      code.add(BytecodeHelpers.box(types[i]));
      code.add(new InsnNode(AASTORE));
    }
    return code;
  }
}
