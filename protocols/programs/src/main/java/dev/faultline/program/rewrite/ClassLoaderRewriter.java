package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;

import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Keeps a guest's own class loaders on the simulated machine. The JVM also calls them from host
 * sections, as for the nest host of a lambda, where their files and descriptors do not exist.
 */
final class ClassLoaderRewriter {

  private ClassLoaderRewriter() {}

  /** Rewrites a method if it is the one by which the JVM calls a class loader. */
  static void rewrite(MethodNode method) {
    if (method.name.equals("loadClass")
        && method.desc.equals("(Ljava/lang/String;)Ljava/lang/Class;")
        && !BytecodeHelpers.has(method.access, ACC_STATIC)) {
      int depth = method.maxLocals++;
      BytecodeHelpers.surround(
          method,
          BytecodeHelpers.list(
              new VarInsnNode(ALOAD, 0),
              BytecodeHelpers.hook("enterLoader"),
              new VarInsnNode(ISTORE, depth)),
          () ->
              BytecodeHelpers.list(
                  new VarInsnNode(ILOAD, depth), BytecodeHelpers.hook("exitLoader")));
    }
  }
}
