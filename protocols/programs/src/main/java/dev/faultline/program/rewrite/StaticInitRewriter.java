package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.DCONST_0;
import static org.objectweb.asm.Opcodes.FCONST_0;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.LCONST_0;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import dev.faultline.program.bridge.ReflectionAdvice;
import dev.faultline.program.rewrite.GuestRewriter.Origin;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Takes class initialization away from the JVM. The static initializer becomes an ordinary method,
 * which runs at the points of JLS 12.4.1. It can then block, which pins a virtual thread otherwise,
 * and the next process can reuse the loaded and compiled class.
 */
final class StaticInitRewriter {

  private final ClassHierarchy hierarchy;

  StaticInitRewriter(ClassHierarchy hierarchy) {
    this.hierarchy = hierarchy;
  }

  static boolean isState(FieldNode field) {
    return BytecodeHelpers.has(field.access, ACC_STATIC)
        && (field.value == null || !BytecodeHelpers.has(field.access, ACC_FINAL));
  }

  /** Adds the methods that initialize and reset the class. */
  void makeResettable(ClassNode type, Origin origin) {
    if (origin == Origin.TRANSIENT
        || (origin == Origin.CLASS_PATH && hierarchy.id(type.name) == ClassHierarchy.STATELESS)) {
      return;
    }
    BytecodeHelpers.findMethod(type, "<clinit>", "()V")
        .ifPresentOrElse(
            method -> {
              method.name = GuestRewriter.INITIALIZER;
              method.access = BytecodeHelpers.GENERATED;
            },
            () ->
                BytecodeHelpers.addMethod(
                        type, BytecodeHelpers.GENERATED, GuestRewriter.INITIALIZER, "()V")
                    .visitInsn(RETURN));
    InsnList reset =
        BytecodeHelpers.addMethod(type, BytecodeHelpers.GENERATED, GuestRewriter.RESET, "()V")
            .instructions;
    for (FieldNode field : type.fields) {
      if (isState(field)) {
        field.access =
            BytecodeHelpers.has(field.access, ACC_FINAL)
                ? (field.access & ~ACC_FINAL) | ReflectionAdvice.WAS_FINAL
                : field.access & ~ReflectionAdvice.WAS_FINAL;
        reset.add(initialValue(field));
        reset.add(new FieldInsnNode(PUTSTATIC, type.name, field.name, field.desc));
      }
    }
    reset.add(new InsnNode(RETURN));
  }

  private static AbstractInsnNode initialValue(FieldNode field) {
    if (field.value != null) {
      return new LdcInsnNode(field.value);
    }
    return new InsnNode(
        switch (Type.getType(field.desc).getSort()) {
          case Type.OBJECT, Type.ARRAY -> ACONST_NULL;
          case Type.LONG -> LCONST_0;
          case Type.FLOAT -> FCONST_0;
          case Type.DOUBLE -> DCONST_0;
          default -> ICONST_0;
        });
  }

  /** Makes a static method or constructor initialize its class, however it is called. */
  void guardEntry(ClassNode type, MethodNode method, Origin origin) {
    if (origin != Origin.TRANSIENT
        && impliesInitialization(method)
        && !method.name.equals("<clinit>")) {
      method.instructions.insert(
          origin == Origin.GENERATED ? guardGenerated(type.name) : guard(type.name));
    }
  }

  /** Makes allocations and accesses to static fields initialize their classes. */
  void guardUses(ClassNode type, MethodNode method, Origin origin) {
    // Without branches one guard for each class is enough, which keeps large tables under 64 KB.
    boolean isStraight = method.tryCatchBlocks.isEmpty();
    Set<String> initialized =
        new HashSet<>(impliesInitialization(method) ? Set.of(type.name) : Set.of());
    for (AbstractInsnNode each : method.instructions.toArray()) {
      isStraight &=
          !(each instanceof JumpInsnNode
              || each instanceof TableSwitchInsnNode
              || each instanceof LookupSwitchInsnNode);
      String used = usedClass(each);
      if (used != null && !initialized.contains(used)) {
        method.instructions.insertBefore(each, guardUse(each, used, origin));
        if (isStraight) {
          initialized.add(used);
        }
      }
    }
  }

  private @Nullable String usedClass(AbstractInsnNode instruction) {
    if (instruction instanceof FieldInsnNode access && access.getOpcode() <= PUTSTATIC) {
      return hierarchy.isUnknown(access.owner)
          ? access.owner
          : hierarchy
              .resolve(access.owner, access.name)
              .map(ClassHierarchy.ResolvedField::owner)
              .orElse(null);
    }
    return instruction.getOpcode() == NEW ? ((TypeInsnNode) instruction).desc : null;
  }

  private InsnList guardUse(AbstractInsnNode use, String used, Origin origin) {
    // To a guest's own loader, most of its classes are unknown. Their constructors are enough.
    if (hierarchy.isUnknown(used) && (origin != Origin.TRANSIENT || use.getOpcode() != NEW)) {
      return guardGenerated(used);
    }
    return origin == Origin.CLASS_PATH
        ? guard(used)
        : guardThrough(use instanceof FieldInsnNode access ? access.owner : used, used);
  }

  private static InsnList guardGenerated(String className) {
    return BytecodeHelpers.list(
        new LdcInsnNode(Type.getObjectType(className)),
        BytecodeHelpers.hook("initializeGenerated"));
  }

  private static boolean impliesInitialization(MethodNode method) {
    return BytecodeHelpers.has(method.access, ACC_STATIC) || method.name.equals("<init>");
  }

  private InsnList guard(String className) {
    int id = hierarchy.id(className);
    return id == ClassHierarchy.STATELESS
        ? BytecodeHelpers.list()
        : BytecodeHelpers.list(new LdcInsnNode(id), BytecodeHelpers.hook("initialize"));
  }

  private InsnList guardThrough(String named, String declaring) {
    int id = hierarchy.id(declaring);
    return id == ClassHierarchy.STATELESS
        ? BytecodeHelpers.list()
        : BytecodeHelpers.list(
            new LdcInsnNode(Type.getObjectType(named)),
            new LdcInsnNode(id),
            BytecodeHelpers.hook("initializeThrough"));
  }
}
