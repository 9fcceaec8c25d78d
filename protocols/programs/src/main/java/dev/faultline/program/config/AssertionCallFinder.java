package dev.faultline.program.config;

import dev.faultline.program.kernel.AssertionLibraries;
import dev.faultline.program.wire.GuestAssertion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the calls of assertions in a class whose message is a constant. */
final class AssertionCallFinder {
  private AssertionCallFinder() {}

  static List<GuestAssertion> in(byte[] classFile) {
    ClassNode type = new ClassNode();
    try {
      new ClassReader(classFile).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
      // No process can load it either.
      return List.of();
    }
    String caller = type.name.replace('/', '.');
    List<GuestAssertion> found = new ArrayList<>();
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode instruction : method.instructions) {
        if (instruction instanceof MethodInsnNode call
            && AssertionLibraries.ASSERT_CLASSES.contains(call.owner)) {
          AssertionLibraries.kindOf(call.name)
              .flatMap(kind -> message(call).map(text -> new GuestAssertion(kind, text, caller)))
              .ifPresent(found::add);
        }
      }
    }
    return found;
  }

  /** Walks back over the code that computes the details, which may have constants of its own. */
  private static Optional<String> message(MethodInsnNode call) {
    List<Type> parameters = List.of(Type.getArgumentTypes(call.desc));
    // The number of values on the stack above the message, after the current instruction.
    int above = parameters.size() - 1 - parameters.indexOf(Type.getType(String.class));
    Map<LabelNode, Integer> aboveAt = new HashMap<>();
    for (AbstractInsnNode each = call.getPrevious(); each != null; each = each.getPrevious()) {
      if (each instanceof LabelNode label) {
        aboveAt.put(label, above);
      } else if (each instanceof JumpInsnNode jump && jump.getOpcode() == Opcodes.GOTO) {
        above = aboveAt.getOrDefault(jump.label, -1);
      } else if (above == 0 && !onlyConsumes(each)) {
        return each instanceof LdcInsnNode load && load.cst instanceof String text
            ? Optional.of(text)
            : Optional.empty();
      } else {
        OptionalInt growth = stackGrowth(each);
        above = growth.isPresent() ? above - growth.getAsInt() : -1;
      }
      if (above < 0) {
        break;
      }
    }
    return Optional.empty();
  }

  private static boolean onlyConsumes(AbstractInsnNode instruction) {
    int opcode = instruction.getOpcode();
    return instruction instanceof JumpInsnNode
        || opcode == Opcodes.POP
        || isBetween(opcode, Opcodes.ISTORE, Opcodes.ASTORE);
  }

  /** Returns by how many values the stack grows; empty for instructions that expressions lack. */
  private static OptionalInt stackGrowth(AbstractInsnNode instruction) {
    Integer growth =
        switch (instruction) {
          case MethodInsnNode call ->
              growthOfCall(call.desc) - (call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
          case InvokeDynamicInsnNode call -> growthOfCall(call.desc);
          default -> growthOfOpcode(instruction.getOpcode());
        };
    return growth == null ? OptionalInt.empty() : OptionalInt.of(growth);
  }

  private static int growthOfCall(String descriptor) {
    return (Type.getReturnType(descriptor).getSort() == Type.VOID ? 0 : 1)
        - Type.getArgumentCount(descriptor);
  }

  private static @Nullable Integer growthOfOpcode(int opcode) {
    if (isBetween(opcode, Opcodes.ACONST_NULL, Opcodes.ALOAD)) {
      return 1;
    }
    if (isBetween(opcode, Opcodes.INEG, Opcodes.DNEG)
        || isBetween(opcode, Opcodes.IINC, Opcodes.I2S)
        || isBetween(opcode, Opcodes.NEWARRAY, Opcodes.ARRAYLENGTH)) {
      return 0;
    }
    // Array loads, stores to locals, binary operators, and comparisons with zero.
    if (isBetween(opcode, Opcodes.IALOAD, Opcodes.ASTORE)
        || isBetween(opcode, Opcodes.IADD, Opcodes.IFLE)) {
      return -1;
    }
    if (isBetween(opcode, Opcodes.IF_ICMPEQ, Opcodes.IF_ACMPNE)) {
      return -2;
    }
    if (isBetween(opcode, Opcodes.IASTORE, Opcodes.SASTORE)) {
      return -3;
    }
    return switch (opcode) {
      case Opcodes.DUP, Opcodes.GETSTATIC, Opcodes.NEW -> 1;
      case Opcodes.GETFIELD, Opcodes.CHECKCAST, Opcodes.INSTANCEOF -> 0;
      case Opcodes.POP, Opcodes.IFNULL, Opcodes.IFNONNULL -> -1;
      default -> null;
    };
  }

  private static boolean isBetween(int opcode, int first, int last) {
    return opcode >= first && opcode <= last;
  }
}
