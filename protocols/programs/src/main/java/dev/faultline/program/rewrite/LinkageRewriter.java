package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import dev.faultline.program.bridge.PerProcessLinkage;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Routes the call sites and constants that could keep objects to {@link PerProcessLinkage}. */
final class LinkageRewriter {

  private static final Type LINKAGE = Type.getType(PerProcessLinkage.class);
  private static final Handle CALL_SITE = bootstrap("callSite");
  private static final Handle CONSTANT = bootstrap("constant");

  /** Its dynamic arguments only describe enum constants, which a handler compares by name. */
  private static final String SWITCHES = "java/lang/runtime/SwitchBootstraps";

  /** The bootstrap methods whose call sites keep nothing but their arguments. */
  private static final Set<String> STATELESS =
      Set.of(
          "java/lang/invoke/LambdaMetafactory",
          "java/lang/invoke/StringConcatFactory",
          "java/lang/runtime/ObjectMethods");

  private LinkageRewriter() {}

  static void rewrite(MethodNode method) {
    for (AbstractInsnNode each : method.instructions) {
      if (each instanceof InvokeDynamicInsnNode call && keepsObjects(call)) {
        call.bsmArgs = arguments(List.of(call.bsm), Stream.of(call.bsmArgs));
        call.bsm = CALL_SITE;
      } else if (each instanceof LdcInsnNode load && load.cst instanceof ConstantDynamic constant) {
        load.cst = perProcess(constant);
        InsnList value =
            BytecodeHelpers.list(
                new MethodInsnNode(
                    INVOKEVIRTUAL, LINKAGE.getInternalName(), "value", "()Ljava/lang/Object;"));
        value.add(BytecodeHelpers.unbox(Type.getType(constant.getDescriptor())));
        method.instructions.insert(load, value);
      }
    }
  }

  private static boolean keepsObjects(InvokeDynamicInsnNode call) {
    String owner = call.bsm.getOwner();
    return STATELESS.contains(owner)
        ? Stream.of(call.bsmArgs).anyMatch(ConstantDynamic.class::isInstance)
        : !owner.equals(SWITCHES);
  }

  private static ConstantDynamic perProcess(ConstantDynamic constant) {
    return new ConstantDynamic(
        constant.getName(),
        LINKAGE.getDescriptor(),
        CONSTANT,
        arguments(
            List.of(
                Type.getMethodType("()" + constant.getDescriptor()), constant.getBootstrapMethod()),
            IntStream.range(0, constant.getBootstrapMethodArgumentCount())
                .mapToObj(constant::getBootstrapMethodArgument)));
  }

  private static Object[] arguments(List<Object> leading, Stream<Object> original) {
    return Stream.concat(
            leading.stream(),
            original.map(each -> each instanceof ConstantDynamic inner ? perProcess(inner) : each))
        .toArray();
  }

  private static Handle bootstrap(String name) {
    Method method =
        AnnotatedMethodIndex.methodsOf(PerProcessLinkage.class).stream()
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow();
    return new Handle(
        H_INVOKESTATIC, LINKAGE.getInternalName(), name, Type.getMethodDescriptor(method), false);
  }
}
