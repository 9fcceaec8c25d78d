package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;

import dev.faultline.program.bridge.InstrumentationHooks;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/** Rewrites the classes of a guest as they are loaded. */
public final class GuestRewriter {

  /** The method that a static initializer becomes. */
  public static final String INITIALIZER = InstrumentationHooks.PREFIX + "clinit";

  /** The method that gives a class's static fields their default values. */
  public static final String RESET = InstrumentationHooks.PREFIX + "reset";

  /** Where a class comes from, which decides whether the next process can use it. */
  public enum Origin {
    CLASS_PATH,
    /** Defined by the guest in its application class loader, with a name. */
    GENERATED,
    /** A hidden class or one of the guest's own loader, which the JVM initializes. */
    TRANSIENT
  }

  private final AdviceWeaver advice = new AdviceWeaver();
  private final StaticFieldIsolator streams =
      new StaticFieldIsolator(
          List.of(
              "java.lang.System.in",
              "java.lang.System.out",
              "java.lang.System.err",
              "java.io.FileDescriptor.in",
              "java.io.FileDescriptor.out",
              "java.io.FileDescriptor.err"));
  private final StaticInitRewriter initialization;
  private final PreemptionPointRewriter switchPoints;

  public GuestRewriter(ClassHierarchy hierarchy) {
    this.initialization = new StaticInitRewriter(hierarchy);
    this.switchPoints = new PreemptionPointRewriter(hierarchy);
  }

  /** Rewrites a class, with fewer probes if it would be too large. */
  public byte[] rewrite(byte[] bytes, Origin origin, Probes probes) {
    Set<String> huge = new HashSet<>();
    while (true) {
      try {
        return rewrite(bytes, origin, probes, huge);
      } catch (ClassTooLargeException e) {
        if (probes == Probes.NONE) {
          throw e;
        }
        return rewrite(bytes, origin, probes.fewer());
      } catch (MethodTooLargeException e) {
        if (!huge.add(e.getMethodName().replace(INITIALIZER, "<clinit>") + e.getDescriptor())) {
          throw new LinkageError("a method is too large to be simulated", e);
        }
      }
    }
  }

  /** The huge methods get no switch points, which would take them beyond the JVM's 64 KB. */
  private byte[] rewrite(byte[] bytes, Origin origin, Probes probes, Set<String> huge) {
    ClassNode type = BytecodeHelpers.read(bytes);
    OriginalModifiersRecorder.record(type);
    // Older formats have no static methods in interfaces, and no class constants.
    type.version = (type.version & 0xFFFF) < Opcodes.V1_8 ? Opcodes.V1_8 : type.version;
    for (MethodNode method : type.methods) {
      if (method.instructions.size() > 0) {
        rewrite(type, method, origin, probes, !huge.contains(method.name + method.desc));
      }
    }
    initialization.makeResettable(type, origin);
    if (!BytecodeHelpers.has(type.access, ACC_INTERFACE) && type.superName.startsWith("java/")) {
      IdentityHashRewriter.addTo(type, hashesByIdentity(type.superName));
    }
    return BytecodeHelpers.write(type);
  }

  private void rewrite(
      ClassNode type, MethodNode method, Origin origin, Probes probes, boolean isPreemptible) {
    Optional<Integer> firstLine =
        Stream.of(method.instructions.toArray())
            .filter(LineNumberNode.class::isInstance)
            .map(each -> ((LineNumberNode) each).line)
            .findFirst();

    List<BasicBlock> blocks = probes == Probes.NONE ? List.of() : BasicBlock.of(type, method);
    if (probes == Probes.SWITCH_POINTS_AND_BLOCKS) {
      for (BasicBlock block : blocks) {
        method.instructions.insertBefore(
            block.first(),
            BytecodeHelpers.list(new LdcInsnNode(block.id()), BytecodeHelpers.hook("cover")));
      }
    }
    MonitorRewriter.rewrite(method);
    if (isPreemptible) {
      switchPoints.rewrite(type, method, !blocks.isEmpty(), firstLine.orElse(0));
      AllocationRewriter.checkArrays(method);
    } else {
      PreemptionPointRewriter.rethrowUnwinding(method);
    }
    initialization.guardUses(type, method, origin);
    initialization.guardEntry(type, method, origin);
    advice.redirectCalls(type.name, method);
    streams.redirectAccesses(method);
    StoreRewriter.rewrite(method);
    if (origin != Origin.TRANSIENT) {
      LinkageRewriter.rewrite(method);
    }
    IdentityHashRewriter.replacePlainObjects(method);
    AllocationRewriter.redirectNativeMemory(method);
    ClassLoaderRewriter.rewrite(method);
    AssertionLibraryRewriter.rewrite(type, method);
    LabelNode entry = new LabelNode();
    firstLine.ifPresent(line ->
        method.instructions.insert(BytecodeHelpers.list(entry, new LineNumberNode(line, entry))));
  }

  private static boolean hashesByIdentity(String jdkClass) {
    try {
      return Class.forName(jdkClass.replace('/', '.'), false, ClassLoader.getPlatformClassLoader())
              .getMethod("hashCode")
              .getDeclaringClass()
          == Object.class;
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }
}
