package dev.faultline.outside;

import java.lang.invoke.LambdaMetafactory;
import java.util.Map;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Gives the calls of a method into the JDK their {@link Treatment}. */
final class Calls extends MethodVisitor {
  static final String RANDOM = "java/util/Random";
  static final String WATCHED_RANDOM = Type.getInternalName(WatchedRandom.class);

  /** What is made in the place of what. */
  private static final Map<String, String> REPLACEMENTS =
      Map.of(
          RANDOM,
          WATCHED_RANDOM,
          "java/security/SecureRandom",
          Type.getInternalName(WatchedSecureRandom.class));

  private static final String OUTSIDE = Type.getInternalName(Outside.class);

  private final String parent;
  private final Bridges bridges;

  /**
   * @param parent of the class
   * @param bridges of the class
   */
  Calls(MethodVisitor next, String parent, Bridges bridges) {
    super(Opcodes.ASM9, next);
    this.parent = parent;
    this.bridges = bridges;
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? replacement(type) : type);
  }

  /** A constructor may call that of its parent, for itself or for another. */
  private String replacement(String made) {
    return made.equals(parent) && !made.equals(RANDOM)
        ? made
        : REPLACEMENTS.getOrDefault(made, made);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean ofInterface) {
    Treatment treatment = Treatment.of(owner, name, descriptor);
    switch (treatment) {
      case CLOCK, CHANCE, SLEEP, THREAD -> announce(mv, treatment, owner, name);
      case RECEIVER, DEADLINE -> {
        if (descriptor.startsWith("()") && opcode != Opcodes.INVOKESTATIC) {
          super.visitInsn(Opcodes.DUP);
          announce(mv, treatment, owner, name);
        } else if (isVirtual(opcode) && bridges.arePossible()) {
          callBridge(opcode, owner, name, descriptor, ofInterface);
          return;
        }
      }
      case SHUFFLE -> {
        super.visitMethodInsn(opcode, OUTSIDE, treatment.hook(), descriptor, false);
        return;
      }
      case NONE, RESULT, REPLACED -> {}
    }
    String called = treatment == Treatment.REPLACED ? replacement(owner) : owner;
    super.visitMethodInsn(opcode, called, name, descriptor, ofInterface);
    if (treatment == Treatment.RESULT) {
      watch(Type.getReturnType(descriptor));
    }
  }

  private static boolean isVirtual(int opcode) {
    return opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
  }

  /** Tells {@link Outside} of a call; the receiver is on the stack if it matters. */
  static void announce(MethodVisitor code, Treatment treatment, String owner, String name) {
    String receiver = treatment.isUpToReceiver() ? "Ljava/lang/Object;" : "";
    String descriptor = "(" + receiver + "Ljava/lang/String;)V";
    code.visitLdcInsn(nameOf(owner, name));
    code.visitMethodInsn(Opcodes.INVOKESTATIC, OUTSIDE, treatment.hook(), descriptor, false);
  }

  /** As programmers write it: {@code System.nanoTime()}, {@code new Date()}. */
  private static String nameOf(String owner, String name) {
    if (name.equals("wait")) {
      return "Object.wait()"; // whatever is waited for
    }
    String simple = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
    return name.equals("<init>") ? "new " + simple + "()" : simple + "." + name + "()";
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

  private void watch(Type result) {
    boolean isStream = result.getInternalName().startsWith("java/util/stream/");
    String known = isStream ? "Ljava/util/stream/BaseStream;" : result.getDescriptor();
    String descriptor = "(" + known + ")" + known;
    super.visitMethodInsn(
        Opcodes.INVOKESTATIC, OUTSIDE, Treatment.RESULT.hook(), descriptor, false);
    if (isStream) {
      super.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
    }
  }

  /** References to methods: the call happens when somebody uses them, if anybody does. */
  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    Object[] changed = arguments.clone();
    if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && !isSerializable(bootstrap, arguments)
        && arguments[1] instanceof Handle call
        && isTreated(call)) {
      changed[1] = bridges.to(call);
    }
    super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
  }

  /** Such a reference is found again by the name of its method. */
  private static boolean isSerializable(Handle bootstrap, Object... arguments) {
    return bootstrap.getName().equals("altMetafactory")
        && ((int) arguments[3] & LambdaMetafactory.FLAG_SERIALIZABLE) != 0;
  }

  private static boolean isTreated(Handle call) {
    Treatment treatment = Treatment.of(call.getOwner(), call.getName(), call.getDesc());
    return switch (call.getTag()) {
      case Opcodes.H_INVOKESPECIAL -> false;
      case Opcodes.H_INVOKESTATIC -> treatment != Treatment.NONE && !treatment.isUpToReceiver();
      default -> treatment != Treatment.NONE;
    };
  }
}
