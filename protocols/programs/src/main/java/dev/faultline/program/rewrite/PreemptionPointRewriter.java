package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_VOLATILE;
import static org.objectweb.asm.Opcodes.MONITORENTER;

import dev.faultline.trace.CallSite;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Inserts the points at which the scheduler can preempt, stop or unwind a guest's thread. */
final class PreemptionPointRewriter {

  /** The calls that synchronize, and those with which a loop waits for time to pass or for I/O. */
  private static final Pattern SWITCHING_CALL =
      Pattern.compile(
          "java/util/concurrent/(?!TimeUnit|ThreadLocalRandom)[^.]+\\.(?!<init>).*"
              + "|java/lang/invoke/VarHandle\\..*"
              + "|sun/misc/Unsafe\\.(compareAnd|getAnd|putOrdered|.*Volatile).*"
              + "|jdk/internal/misc/Unsafe\\.(compareAnd|weakCompareAnd|getAnd|.*(Volatile|Acquire|Release|Opaque)).*"
              + "|java/util/((Sorted|Navigable)?Map|Queue|Deque)\\..*"
              + "|java/util/(Set|Collection)\\.(contains|add|remove|isEmpty|size)"
              + "|java/util/List\\.(contains|isEmpty)"
              + "|java/lang/Thread\\.(start|onSpinWait|isAlive|isInterrupted|interrupted|getState)"
              + "|java/lang/System\\.(nanoTime|currentTimeMillis)|java/time/\\w+\\.(now|instant|millis)"
              + "|java/nio/channels/\\w+\\.(selectNow|read|write|accept|finishConnect)|java/io/\\w+\\.(available|ready)");

  private static final Set<String> PUBLISHING =
      Set.of(
          "add",
          "complete",
          "countDown",
          "execute",
          "offer",
          "push",
          "put",
          "release",
          "set",
          "start",
          "submit",
          "unlock");

  private static final Set<String> CATCH_ALL = Set.of("java/lang/Throwable", "java/lang/Error");

  private final ClassHierarchy hierarchy;

  PreemptionPointRewriter(ClassHierarchy hierarchy) {
    this.hierarchy = hierarchy;
  }

  /**
   * Adds the points, and names each by its frame if the method is the user's own.
   *
   * @param firstLine that of the lock of a synchronized method
   */
  void rewrite(ClassNode type, MethodNode method, boolean isOwn, int firstLine) {
    BytecodeHelpers.lockExplicitly(type, method);
    rethrowUnwinding(method);
    Set<LabelNode> passed = new HashSet<>();
    int line = firstLine;
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each instanceof LabelNode label) {
        passed.add(label);
      } else if (each instanceof LineNumberNode number) {
        line = number.line;
      } else if (each instanceof JumpInsnNode jump && passed.contains(jump.label)) {
        method.instructions.insertBefore(each, BytecodeHelpers.hook("iterate"));
      } else if (isSwitchPoint(type, each)) {
        Optional<String> frame =
            isOwn
                ? Optional.of(CallSite.frame(type.name.replace('/', '.'), method.name, line))
                : Optional.empty();
        method.instructions.insertBefore(each, switchPoint("beforeSwitchPoint", frame));
        if (publishes(each)) {
          method.instructions.insert(each, switchPoint("afterSwitchPoint", frame));
        }
      }
    }
  }

  private static InsnList switchPoint(String hook, Optional<String> frame) {
    InsnList code = BytecodeHelpers.list(BytecodeHelpers.hook("switchPoint"));
    frame.ifPresent(
        name -> code.add(BytecodeHelpers.list(new LdcInsnNode(name), BytecodeHelpers.hook(hook))));
    return code;
  }

  /** A thread that hands something over may wrongly go on using it, so others get a turn first. */
  private static boolean publishes(AbstractInsnNode switchPoint) {
    return switchPoint instanceof MethodInsnNode call
        ? PUBLISHING.contains(call.name)
        : switchPoint.getOpcode() == Opcodes.PUTFIELD
            || switchPoint.getOpcode() == Opcodes.PUTSTATIC;
  }

  private boolean isSwitchPoint(ClassNode type, AbstractInsnNode instruction) {
    return switch (instruction) {
      case MethodInsnNode call ->
          SWITCHING_CALL.matcher(hierarchy.jdkSuperclass(call.owner) + "." + call.name).matches();
      case FieldInsnNode access -> isVolatile(type, access);
      default -> instruction.getOpcode() == MONITORENTER;
    };
  }

  /**
   * A class that is not on the class path, such as one in a nested jar, knows only its own fields.
   */
  private boolean isVolatile(ClassNode type, FieldInsnNode access) {
    return hierarchy
        .resolve(access.owner, access.name)
        .map(field -> BytecodeHelpers.has(field.access(), ACC_VOLATILE))
        .orElseGet(() ->
            access.owner.equals(type.name)
                && type.fields.stream()
                    .anyMatch(field ->
                        field.name.equals(access.name)
                            && BytecodeHelpers.has(field.access, ACC_VOLATILE)));
  }

  /** Keeps a guest from catching the error that unwinds the threads of a dead process. */
  static void rethrowUnwinding(MethodNode method) {
    InsnList code = method.instructions;
    method.tryCatchBlocks.stream()
        .filter(block ->
            block.type != null
                && CATCH_ALL.contains(block.type)
                && code.indexOf(block.handler) >= code.indexOf(block.end))
        .map(block -> block.handler)
        .distinct()
        .toList()
        .forEach(handler -> code.insert(handler, BytecodeHelpers.hook("requireAlive")));
  }
}
