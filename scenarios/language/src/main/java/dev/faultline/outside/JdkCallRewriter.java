package dev.faultline.outside;

import java.lang.invoke.LambdaMetafactory;
import java.util.Map;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Applies the matching {@link JdkCallKind} to each JDK call in a method. */
final class JdkCallRewriter extends MethodVisitor {
  static final String RANDOM = "java/util/Random";
  static final String WATCHED_RANDOM = Type.getInternalName(InstrumentedRandom.class);

  /** Maps JDK classes to the instrumented subclasses that are instantiated instead. */
  private static final Map<String, String> REPLACEMENTS =
      Map.of(
          RANDOM,
          WATCHED_RANDOM,
          "java/security/SecureRandom",
          Type.getInternalName(InstrumentedSecureRandom.class));

  private static final String OUTSIDE = Type.getInternalName(NondeterminismHooks.class);

  private final String parent;
  private final SyntheticBridgeMethods bridges;

  /** Creates a rewriter for a method of a class whose superclass is {@code parent}. */
  JdkCallRewriter(MethodVisitor next, String parent, SyntheticBridgeMethods bridges) {
    super(Opcodes.ASM9, next);
    this.parent = parent;
    this.bridges = bridges;
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? replacement(type) : type);
  }

  /**
   * Returns the instrumented subclass of a JDK class, or the class itself. The rewritten class's
   * own superclass stays, because {@code super(…)} looks like any other constructor call. {@code
   * Random} is the exception: {@link ClassInstrumenter} replaces it as a superclass too.
   */
  private String replacement(String type) {
    return type.equals(parent) && !type.equals(RANDOM)
        ? type
        : REPLACEMENTS.getOrDefault(type, type);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean ofInterface) {
    JdkCallKind action = JdkCallKind.of(owner, name, descriptor);
    switch (action) {
      case CLOCK, RANDOMNESS, SLEEP, THREAD -> insertHook(mv, action, owner, name);
      case RECEIVER, DEADLINE -> {
        if (descriptor.startsWith("()") && opcode != Opcodes.INVOKESTATIC) {
          super.visitInsn(Opcodes.DUP);
          insertHook(mv, action, owner, name);
        } else if (isVirtual(opcode) && bridges.areSupported()) {
          callBridge(opcode, owner, name, descriptor, ofInterface);
          return;
        }
      }
      case SHUFFLE -> {
        super.visitMethodInsn(opcode, OUTSIDE, action.hook(), descriptor, false);
        return;
      }
      case NONE, RESULT, REPLACED -> {}
    }
    String called = action == JdkCallKind.REPLACED ? replacement(owner) : owner;
    super.visitMethodInsn(opcode, called, name, descriptor, ofInterface);
    if (action == JdkCallKind.RESULT) {
      wrapResult(Type.getReturnType(descriptor));
    }
  }

  private static boolean isVirtual(int opcode) {
    return opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
  }

  /**
   * Inserts the call of an {@link NondeterminismHooks} hook; the receiver is on the stack if it is
   * needed.
   */
  static void insertHook(MethodVisitor code, JdkCallKind action, String owner, String name) {
    String receiver = action.needsReceiver() ? "Ljava/lang/Object;" : "";
    String descriptor = "(" + receiver + "Ljava/lang/String;)V";
    code.visitLdcInsn(nameOf(owner, name));
    code.visitMethodInsn(Opcodes.INVOKESTATIC, OUTSIDE, action.hook(), descriptor, false);
  }

  private static String nameOf(String owner, String name) {
    if (name.equals("wait")) {
      return "Object.wait()"; // regardless of the receiver's class
    }
    return CallStack.format(owner.replace('/', '.'), name);
  }

  private void callBridge(
      int opcode, String owner, String name, String descriptor, boolean ofInterface) {
    int tag =
        opcode == Opcodes.INVOKEINTERFACE ? Opcodes.H_INVOKEINTERFACE : Opcodes.H_INVOKEVIRTUAL;
    Handle bridge = bridges.to(new Handle(tag, owner, name, descriptor, ofInterface));
    super.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        bridge.getOwner(),
        bridge.getName(),
        bridge.getDesc(),
        bridge.isInterface());
  }

  private void wrapResult(Type result) {
    boolean isStream = result.getInternalName().startsWith("java/util/stream/");
    String known = isStream ? "Ljava/util/stream/BaseStream;" : result.getDescriptor();
    String descriptor = "(" + known + ")" + known;
    super.visitMethodInsn(
        Opcodes.INVOKESTATIC, OUTSIDE, JdkCallKind.RESULT.hook(), descriptor, false);
    if (isStream) {
      super.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
    }
  }

  /** Redirects method references to bridge methods, because the call happens later, if at all. */
  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    Object[] changed = arguments.clone();
    if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && !isSerializable(bootstrap, arguments)
        && arguments[1] instanceof Handle call
        && needsRewriting(call)) {
      changed[1] = bridges.to(call);
    }
    super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
  }

  /** A serializable method reference must keep its target, which is deserialized by name. */
  private static boolean isSerializable(Handle bootstrap, Object... arguments) {
    return bootstrap.getName().equals("altMetafactory")
        && ((int) arguments[3] & LambdaMetafactory.FLAG_SERIALIZABLE) != 0;
  }

  private static boolean needsRewriting(Handle call) {
    JdkCallKind action = JdkCallKind.of(call.getOwner(), call.getName(), call.getDesc());
    return switch (call.getTag()) {
      case Opcodes.H_INVOKESPECIAL -> false;
      case Opcodes.H_INVOKESTATIC -> action != JdkCallKind.NONE && !action.needsReceiver();
      default -> action != JdkCallKind.NONE;
    };
  }
}
