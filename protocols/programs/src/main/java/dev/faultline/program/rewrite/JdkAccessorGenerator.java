package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import dev.faultline.program.bridge.GeneratedJdkAccessor;
import dev.faultline.program.bridge.InstrumentationHooks;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Implements the methods that have {@link GeneratedJdkAccessor}: each calls a public static method
 * that is added to the class whose member it accesses. A field with {@link
 * InstrumentationHooks#PREFIX} is added as well.
 */
final class JdkAccessorGenerator {

  private final Map<String, List<Method>> byOwner;
  private final Set<String> unmatched = new TreeSet<>();
  private final List<Method> accessors;

  JdkAccessorGenerator(List<Class<?>> bridge) {
    accessors =
        AnnotatedMethodIndex.methodsOf(bridge.toArray(Class<?>[]::new)).stream()
            .filter(each -> each.isAnnotationPresent(GeneratedJdkAccessor.class))
            .toList();
    byOwner = accessors.stream().collect(Collectors.groupingBy(JdkAccessorGenerator::owner));
    accessors.forEach(each -> unmatched.add(describe(each)));
  }

  /** Replaces the bodies of the accessors that a class of the bridge declares. */
  void implement(ClassNode type) {
    for (Method accessor : accessors) {
      if (Type.getInternalName(accessor.getDeclaringClass()).equals(type.name)) {
        MethodNode method =
            BytecodeHelpers.findMethod(type, accessor.getName(), Type.getMethodDescriptor(accessor))
                .orElseThrow();
        method.access &= ~ACC_NATIVE;
        method.instructions = BytecodeHelpers.load(BytecodeHelpers.parameters(type.name, method));
        method.instructions.add(
            BytecodeHelpers.list(
                new MethodInsnNode(
                    INVOKESTATIC,
                    owner(accessor),
                    InstrumentationHooks.PREFIX + method.name,
                    method.desc),
                BytecodeHelpers.returning(method.desc)));
      }
    }
  }

  /** Adds what the accessors need to a class of the JDK. */
  void expose(ClassNode type) {
    for (Method accessor : byOwner.getOrDefault(type.name, List.of())) {
      String descriptor = Type.getMethodDescriptor(accessor);
      invoke(type, accessor)
          .or(() -> access(type, accessor))
          .ifPresent(code -> {
            code.add(BytecodeHelpers.returning(descriptor));
            BytecodeHelpers.addMethod(
                        type,
                        BytecodeHelpers.GENERATED,
                        InstrumentationHooks.PREFIX + accessor.getName(),
                        descriptor)
                    .instructions =
                code;
            type.access |= ACC_PUBLIC;
            unmatched.remove(describe(accessor));
          });
    }
  }

  private static Optional<InsnList> invoke(ClassNode type, Method accessor) {
    List<Type> declared = List.of(Type.getArgumentTypes(accessor));
    for (MethodNode method : type.methods) {
      boolean constructs = method.name.equals("<init>");
      List<Type> actual =
          constructs
              ? List.of(Type.getArgumentTypes(method.desc))
              : BytecodeHelpers.parameters(type.name, method);
      if (method.name.equals(member(accessor))
          && actual.size() == declared.size()
          && BytecodeHelpers.isPrefix(declared, actual)) {
        InsnList code =
            constructs
                ? BytecodeHelpers.list(new TypeInsnNode(NEW, type.name), new InsnNode(DUP))
                : new InsnList();
        code.add(loadAs(actual));
        int opcode =
            constructs
                ? INVOKESPECIAL
                : BytecodeHelpers.has(method.access, ACC_STATIC) ? INVOKESTATIC : INVOKEVIRTUAL;
        code.add(new MethodInsnNode(opcode, type.name, method.name, method.desc));
        return Optional.of(code);
      }
    }
    return Optional.empty();
  }

  private static Optional<InsnList> access(ClassNode type, Method accessor) {
    String name = member(accessor);
    boolean sets = accessor.getReturnType() == void.class;
    if (name.startsWith(InstrumentationHooks.PREFIX)
        && type.fields.stream().noneMatch(each -> each.name.equals(name))) {
      BytecodeHelpers.addField(
          type,
          name,
          Type.getDescriptor(sets ? accessor.getParameterTypes()[1] : accessor.getReturnType()));
    }
    return type.fields.stream()
        .filter(each -> each.name.equals(name))
        .findFirst()
        .map(field -> {
          boolean isStatic = BytecodeHelpers.has(field.access, ACC_STATIC);
          List<Type> operands =
              new ArrayList<>(isStatic ? List.of() : List.of(Type.getObjectType(type.name)));
          if (sets) {
            operands.add(Type.getType(field.desc));
            field.access &= ~ACC_FINAL;
          }
          InsnList code = loadAs(operands);
          code.add(
              new FieldInsnNode(
                  isStatic ? (sets ? PUTSTATIC : GETSTATIC) : (sets ? PUTFIELD : GETFIELD),
                  type.name,
                  name,
                  field.desc));
          return code;
        });
  }

  private static InsnList loadAs(List<Type> types) {
    InsnList code = BytecodeHelpers.load(types);
    AbstractInsnNode[] loads = code.toArray();
    for (int i = 0; i < loads.length; i++) {
      if (!BytecodeHelpers.isPrimitive(types.get(i))) {
        code.insert(loads[i], BytecodeHelpers.unbox(types.get(i)));
      }
    }
    return code;
  }

  Set<String> unmatched() {
    return unmatched;
  }

  private static String owner(Method accessor) {
    String target = target(accessor);
    return target.substring(0, target.lastIndexOf('.')).replace('.', '/');
  }

  private static String member(Method accessor) {
    return target(accessor).substring(owner(accessor).length() + 1);
  }

  private static String describe(Method accessor) {
    return target(accessor) + Type.getMethodDescriptor(accessor);
  }

  private static String target(Method accessor) {
    return accessor.getAnnotation(GeneratedJdkAccessor.class).value();
  }
}
