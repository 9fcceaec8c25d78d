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
 * Synthetic methods that are added to a rewritten class. Each wraps one call where no hook can be
 * inserted: a method reference, or a call whose receiver is below its arguments on the stack.
 */
final class SyntheticBridgeMethods {
  /** The name prefix of bridge methods. */
  static final String PREFIX = "faultline$";

  private final String owner;
  private final boolean isInterface;
  private final boolean areSupported;
  private final Map<Handle, Handle> byCall = new LinkedHashMap<>();

  SyntheticBridgeMethods(ClassReader type) {
    this.owner = type.getClassName();
    this.isInterface = (type.getAccess() & Opcodes.ACC_INTERFACE) != 0;
    int version = type.readUnsignedShort(6);
    this.areSupported = !isInterface || version >= Opcodes.V1_8;
  }

  /** Returns whether the class can have bridge methods; an interface before Java 8 cannot. */
  boolean areSupported() {
    return areSupported;
  }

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

  /**
   * Returns the JVM method descriptor of the bridge method for a call. The receiver becomes the
   * first parameter, and the bridge for a constructor returns the new object.
   */
  private static String descriptor(Handle call) {
    String type = Type.getObjectType(call.getOwner()).getDescriptor();
    return switch (call.getTag()) {
      case Opcodes.H_INVOKESTATIC -> call.getDesc();
      case Opcodes.H_NEWINVOKESPECIAL -> call.getDesc().replace(")V", ")" + type);
      default -> call.getDesc().replace("(", "(" + type);
    };
  }

  void write(ClassVisitor type, String parent) {
    byCall.forEach((call, bridge) -> {
      int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
      MethodVisitor plain =
          type.visitMethod(access, bridge.getName(), bridge.getDesc(), null, null);
      JdkCallKind action = JdkCallKind.of(call.getOwner(), call.getName(), call.getDesc());
      plain.visitCode();
      if (action.needsReceiver()) {
        plain.visitVarInsn(Opcodes.ALOAD, 0);
        JdkCallRewriter.insertHook(plain, action, call.getOwner(), call.getName());
        write(call, bridge, plain);
      } else {
        write(call, bridge, new JdkCallRewriter(plain, parent, this));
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
    code.visitMaxs(0, 0); // computed by the ClassWriter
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
