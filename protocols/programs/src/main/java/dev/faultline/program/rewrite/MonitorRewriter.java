package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.MONITORENTER;

import dev.faultline.program.bridge.PerProcessMonitors;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Routes a guest's use of monitors through {@link PerProcessMonitors}. */
final class MonitorRewriter {
  private static final String MONITORS = Type.getInternalName(PerProcessMonitors.class);
  private static final Set<String> CALLS =
      Set.of("wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V");

  private MonitorRewriter() {}

  static void rewrite(MethodNode method) {
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each.getOpcode() == DUP
          && each.getNext().getOpcode() == ASTORE
          && each.getNext().getNext().getOpcode() == MONITORENTER) {
        // The exits use the stored copy, so the compiler still sees balanced monitors.
        method.instructions.insertBefore(
            each,
            new MethodInsnNode(
                INVOKESTATIC, MONITORS, "of", "(Ljava/lang/Object;)Ljava/lang/Object;"));
      } else if (each instanceof MethodInsnNode call) {
        if (call.getOpcode() != INVOKESTATIC && CALLS.contains(call.name + call.desc)) {
          method.instructions.set(call, asStatic(call, "java/lang/Object"));
        } else if (call.owner.equals("java/lang/Thread") && call.name.equals("holdsLock")) {
          call.owner = MONITORS;
        } else if (call.owner.equals("java/util/concurrent/TimeUnit")
            && call.name.equals("timedWait")) {
          method.instructions.set(call, asStatic(call, call.owner));
        }
      }
    }
  }

  private static MethodInsnNode asStatic(MethodInsnNode call, String receiver) {
    return new MethodInsnNode(
        INVOKESTATIC, MONITORS, call.name, call.desc.replace("(", "(L" + receiver + ";"));
  }
}
