package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.IFNE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTFIELD;

import dev.faultline.program.bridge.ObjectIdentityAdvice;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Stores identity hash codes in a field, which the running process fills on first use. */
final class IdentityHashRewriter {

  private static final String FIELD = ObjectIdentityAdvice.HASH_FIELD;

  private IdentityHashRewriter() {}

  static void addTo(ClassNode type, boolean inheritsIdentityHashCode) {
    BytecodeHelpers.addField(type, FIELD, "I");
    if (!inheritsIdentityHashCode
        || BytecodeHelpers.findMethod(type, "hashCode", "()I").isPresent()) {
      return;
    }
    LabelNode assigned = new LabelNode();
    addHashCode(
        type,
        new VarInsnNode(ALOAD, 0),
        new FieldInsnNode(GETFIELD, type.name, FIELD, "I"),
        new JumpInsnNode(IFNE, assigned),
        new VarInsnNode(ALOAD, 0),
        new InsnNode(DUP),
        BytecodeHelpers.hook("nextIdentityHash"),
        new FieldInsnNode(PUTFIELD, type.name, FIELD, "I"),
        assigned,
        new VarInsnNode(ALOAD, 0),
        new FieldInsnNode(GETFIELD, type.name, FIELD, "I"));
  }

  /** Makes {@code java.lang.Class} hash by name, because its instances outlive processes. */
  static void addToClass(ClassNode type) {
    addHashCode(
        type,
        new VarInsnNode(ALOAD, 0),
        new MethodInsnNode(
            INVOKESTATIC,
            Type.getInternalName(ObjectIdentityAdvice.class),
            "hashOfClass",
            "(Ljava/lang/Class;)I"));
  }

  private static void addHashCode(ClassNode type, AbstractInsnNode... value) {
    InsnList code =
        BytecodeHelpers.addMethod(type, ACC_PUBLIC | ACC_SYNTHETIC, "hashCode", "()I").instructions;
    code.add(BytecodeHelpers.list(value));
    code.add(new InsnNode(IRETURN));
  }

  /** Replaces the allocation in {@code new Object()}. The constructor that follows does nothing. */
  static void replacePlainObjects(MethodNode method) {
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each instanceof TypeInsnNode allocation
          && each.getOpcode() == NEW
          && allocation.desc.equals(BytecodeHelpers.OBJECT.getInternalName())) {
        method.instructions.set(
            each,
            new MethodInsnNode(
                INVOKESTATIC,
                Type.getInternalName(ObjectIdentityAdvice.PlainObject.class),
                "allocate",
                Type.getMethodDescriptor(BytecodeHelpers.OBJECT)));
      }
    }
  }
}
