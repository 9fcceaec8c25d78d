package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_BRIDGE;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.IF_ACMPEQ;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.POP;

import dev.faultline.program.bridge.CurrentGuestProcess;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Makes methods of the JDK call their {@link InterceptsJdkMethod} handlers in guests. A native
 * method without a handler is refused, unless it is known to only compute.
 */
final class JdkMethodInterceptor {

  /** The native methods that neither see nor change anything outside the JVM. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "java/lang/(?!Process|Runtime\\.|Shutdown).*"
              + "|java/util/zip/.*|java/(io/ObjectStreamClass|nio/MappedMemoryUtils)\\..*"
              + "|jdk/internal/(misc/(?!Signal.(handle|raise))|vm/|reflect/|perf/|jimage/|loader/|util/).*"
              + "|sun/nio/ch/(IOUtil\\.(fdVal|setfdVal)|NativeThread\\.current0|Net\\.(is|can|should)\\w+)");

  private final List<Method> handlers;
  private final AnnotatedMethodIndex targets;

  JdkMethodInterceptor(List<Method> handlers) {
    this.handlers = handlers;
    this.targets =
        new AnnotatedMethodIndex(handlers, InterceptsJdkMethod.class, InterceptsJdkMethod::value);
  }

  void intercept(ClassNode type, MethodNode method) {
    List<Type> parameters = BytecodeHelpers.parameters(type.name, method);
    Optional<Method> handler =
        BytecodeHelpers.has(method.access, ACC_ABSTRACT | ACC_BRIDGE)
            ? Optional.empty()
            : targets.match(
                type.name, method.name, declared -> BytecodeHelpers.isPrefix(declared, parameters));
    if (BytecodeHelpers.has(method.access, ACC_NATIVE)
        && (handler.isPresent() || !HARMLESS.matcher(type.name + "." + method.name).matches())) {
      wrapNative(type, method);
      if (handler.isEmpty()) {
        method.instructions.insert(
            BytecodeHelpers.list(
                new LdcInsnNode(BytecodeHelpers.memberName(type.name, method.name)),
                BytecodeHelpers.hook("unsupported")));
      }
    }
    handler.ifPresent(
        found -> method.instructions.insert(callHandler(found, parameters, method.desc)));
  }

  /**
   * Gives a native method a body that calls a native overload with one more parameter. JNI links by
   * name, and the C function ignores the extra argument.
   */
  private static void wrapNative(ClassNode type, MethodNode method) {
    String overload = method.desc.replace(")", "Ljava/lang/Void;)");
    int isStatic = method.access & ACC_STATIC;
    BytecodeHelpers.addMethod(
        type, ACC_PRIVATE | ACC_NATIVE | ACC_SYNTHETIC | isStatic, method.name, overload);
    method.access &= ~ACC_NATIVE;
    method.instructions = BytecodeHelpers.load(BytecodeHelpers.parameters(type.name, method));
    method.instructions.add(
        BytecodeHelpers.list(
            new InsnNode(ACONST_NULL),
            new MethodInsnNode(
                isStatic == 0 ? INVOKESPECIAL : INVOKESTATIC, type.name, method.name, overload),
            BytecodeHelpers.returning(method.desc)));
  }

  /**
   * {@code if (isInGuest() && (result = call(id, arguments)) != CurrentGuestProcess.class) return
   * result;}
   */
  private InsnList callHandler(Method handler, List<Type> parameters, String descriptor) {
    LabelNode original = new LabelNode();
    LabelNode declined = new LabelNode();
    InsnList code =
        BytecodeHelpers.list(
            BytecodeHelpers.hook("isInGuest"),
            new JumpInsnNode(IFEQ, original),
            new LdcInsnNode(handlers.indexOf(handler)),
            new LdcInsnNode(handler.getParameterCount()),
            new TypeInsnNode(ANEWARRAY, BytecodeHelpers.OBJECT.getInternalName()));
    int slot = 0;
    for (int i = 0; i < handler.getParameterCount(); i++) {
      Type type = parameters.get(i);
      code.add(
          BytecodeHelpers.list(
              new InsnNode(DUP), new LdcInsnNode(i), new VarInsnNode(type.getOpcode(ILOAD), slot)));
      code.add(BytecodeHelpers.box(type));
      code.add(new InsnNode(AASTORE));
      slot += type.getSize();
    }
    code.add(
        BytecodeHelpers.list(
            BytecodeHelpers.hook("call"),
            new InsnNode(DUP),
            new LdcInsnNode(Type.getType(CurrentGuestProcess.class)),
            new JumpInsnNode(IF_ACMPEQ, declined)));
    code.add(BytecodeHelpers.unbox(Type.getReturnType(descriptor)));
    code.add(
        BytecodeHelpers.list(
            BytecodeHelpers.returning(descriptor), declined, new InsnNode(POP), original));
    return code;
  }

  Set<String> unmatched() {
    return targets.unmatched();
  }
}
