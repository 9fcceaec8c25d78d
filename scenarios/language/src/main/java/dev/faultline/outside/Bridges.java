package dev.faultline.outside;

import java.util.LinkedHashMap;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Methods that a rewritten class has more. Each does one call, for places where nothing can be put
 * before it: references to methods, and calls whose receiver is below their arguments.
 */
final class Bridges {
  /** What their names begin with. */
  static final String PREFIX = "faultline$";

  private final String owner;
  private final boolean isInterface;
  private final boolean arePossible;
  private final Map<Handle, Handle> byCall = new LinkedHashMap<>();

  /**
   * @param type the class
   */
  Bridges(ClassReader type) {
    this.owner = type.getClassName();
    this.isInterface = (type.getAccess() & Opcodes.ACC_INTERFACE) != 0;
    int version = type.readUnsignedShort(6);
    this.arePossible = !isInterface || version >= Opcodes.V1_8;
  }

  /** Interfaces had no code of their own once. */
  boolean arePossible() {
    return arePossible;
  }

  /** The method that does a call. */
  Handle to(Handle call) {
    return byCall.computeIfAbsent(
        call,
        each ->
            new Handle(
                Opcodes.H_INVOKESTATIC,
                owner,
                PREFIX + byCall.size(),
                descriptor(each),
                isInterface));
  }

  /** The receiver comes first; what is made comes back. */
  private static String descriptor(Handle call) {
    String type = Type.getObjectType(call.getOwner()).getDescriptor();
    return switch (call.getTag()) {
      case Opcodes.H_INVOKESTATIC -> call.getDesc();
      case Opcodes.H_NEWINVOKESPECIAL -> call.getDesc().replace(")V", ")" + type);
      default -> call.getDesc().replace("(", "(" + type);
    };
  }

  /**
   * Writes them.
   *
   * @param type the class
   * @param parent of the class
   */
  void write(ClassVisitor type, String parent) {
    byCall.forEach((call, bridge) -> {
      int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
      MethodVisitor plain =
          type.visitMethod(access, bridge.getName(), bridge.getDesc(), null, null);
      Treatment treatment = Treatment.of(call.getOwner(), call.getName(), call.getDesc());
      plain.visitCode();
      if (treatment.isUpToReceiver()) {
        plain.visitVarInsn(Opcodes.ALOAD, 0);
        Calls.announce(plain, treatment, call.getOwner(), call.getName());
        write(call, bridge, plain);
      } else {
        write(call, bridge, new Calls(plain, parent, this));
      }
    });
  }

  private static void write(Handle call, Handle bridge, MethodVisitor code) {
    if (call.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
      code.visitTypeInsn(Opcodes.NEW, call.getOwner());
      code.visitInsn(Opcodes.DUP);
    }
    int local = 0;
    for (Type argument : Type.getArgumentTypes(bridge.getDesc())) {
      code.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), local);
      local += argument.getSize();
    }
    code.visitMethodInsn(
        instruction(call), call.getOwner(), call.getName(), call.getDesc(), call.isInterface());
    code.visitInsn(Type.getReturnType(bridge.getDesc()).getOpcode(Opcodes.IRETURN));
    code.visitMaxs(0, 0); // counted by the writer
    code.visitEnd();
  }

  private static int instruction(Handle call) {
    return switch (call.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
      case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
      default -> Opcodes.INVOKEVIRTUAL;
    };
  }
}
