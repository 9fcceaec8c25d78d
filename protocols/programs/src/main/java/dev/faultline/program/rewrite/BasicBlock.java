package dev.faultline.program.rewrite;

import dev.faultline.trace.CallSite;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * A basic block of the user's own code, the unit of coverage.
 *
 * @param id a hash of its method plus its index there, and never 0. It does not depend on which
 *     other classes are loaded
 * @param frame its place, as in a {@link CallSite}
 * @param isEntry whether it begins its method
 * @param caught the simple names of the exceptions, if it begins a {@code catch} block
 */
public record BasicBlock(
    int id, String frame, boolean isEntry, List<String> caught, AbstractInsnNode first) {
  /** Probes could take a longer method beyond the JVM's 64 KB, and so cost it its switch points. */
  private static final int MAX_INSTRUCTIONS = 2_000;

  /** Returns the blocks of a class file. */
  public static List<BasicBlock> of(byte[] classFile) {
    ClassNode type = new ClassNode();
    new ClassReader(classFile).accept(type, ClassReader.SKIP_FRAMES);
    return type.methods.stream().flatMap(method -> of(type, method).stream()).toList();
  }

  /** Returns the blocks of a method that has not been rewritten; none if it is not measured. */
  static List<BasicBlock> of(ClassNode type, MethodNode method) {
    List<BasicBlock> blocks = new ArrayList<>();
    if (isGenerated(type, method)
        || instructions(method.instructions.getFirst()).count() > MAX_INSTRUCTIONS) {
      return blocks;
    }
    int firstId = (int) Hash.mix(Hash.of(type.name + "." + method.name + method.desc));
    Set<LabelNode> targets = jumpTargets(method);
    List<String> caught = List.of();
    boolean begins = true;
    int line = 0;
    for (AbstractInsnNode each : method.instructions) {
      if (each instanceof LineNumberNode number) {
        line = number.line;
      } else if (each instanceof LabelNode label) {
        caught = caught.isEmpty() ? caughtAt(label, method) : caught;
        begins |= targets.contains(label) || !caught.isEmpty();
      } else {
        if (begins) {
          int id = firstId + blocks.size();
          String frame = CallSite.frame(type.name.replace('/', '.'), method.name, line);
          blocks.add(new BasicBlock(id == 0 ? 1 : id, frame, blocks.isEmpty(), caught, each));
        }
        caught = List.of();
        begins = each instanceof JumpInsnNode && each.getOpcode() != Opcodes.GOTO;
      }
    }
    return blocks;
  }

  public boolean isCatch() {
    return !caught.isEmpty();
  }

  private static boolean isGenerated(ClassNode type, MethodNode method) {
    return (type.access & Opcodes.ACC_SYNTHETIC) != 0
        || (method.access & Opcodes.ACC_BRIDGE) != 0
        || ((type.access & Opcodes.ACC_ENUM) != 0 && method.name.matches("\\$?values|valueOf"))
        || instructions(method.instructions.getFirst())
            .anyMatch(each ->
                each instanceof InvokeDynamicInsnNode call
                    && call.bsm.getOwner().equals("java/lang/runtime/ObjectMethods"));
  }

  private static Set<LabelNode> jumpTargets(MethodNode method) {
    Set<LabelNode> targets = new HashSet<>();
    for (AbstractInsnNode each : method.instructions) {
      switch (each) {
        case JumpInsnNode jump -> targets.add(jump.label);
        case TableSwitchInsnNode table -> {
          targets.addAll(table.labels);
          targets.add(table.dflt);
        }
        case LookupSwitchInsnNode lookup -> {
          targets.addAll(lookup.labels);
          targets.add(lookup.dflt);
        }
        default -> {}
      }
    }
    return targets;
  }

  /** Leaves out {@code finally} and {@code synchronized}, whose handlers have no type. */
  private static List<String> caughtAt(LabelNode label, MethodNode method) {
    List<String> names = new ArrayList<>();
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      if (block.handler.equals(label) && block.type != null && !isGenerated(block)) {
        names.add(
            block.type.substring(
                Math.max(block.type.lastIndexOf('/'), block.type.lastIndexOf('$')) + 1));
      }
    }
    return names.stream().distinct().toList();
  }

  /** Recognizes what javac makes of try-with-resources and of record patterns. */
  private static boolean isGenerated(TryCatchBlockNode block) {
    List<String> calls =
        instructions(block.handler)
            .takeWhile(each -> each.getOpcode() != Opcodes.ATHROW)
            .filter(MethodInsnNode.class::isInstance)
            .map(each -> ((MethodInsnNode) each).name)
            .limit(3)
            .toList();
    return block.type.equals("java/lang/Throwable")
        && (calls.equals(List.of("close", "addSuppressed"))
            || calls.equals(List.of("addSuppressed"))
            || calls.equals(List.of("toString", "<init>")));
  }

  private static Stream<AbstractInsnNode> instructions(AbstractInsnNode from) {
    return Stream.iterate(from, each -> each != null, AbstractInsnNode::getNext)
        .filter(each -> each.getOpcode() >= 0);
  }
}
