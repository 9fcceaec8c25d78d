package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ACC_TRANSIENT;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.D2F;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.L2I;
import static org.objectweb.asm.Opcodes.MONITORENTER;
import static org.objectweb.asm.Opcodes.MONITOREXIT;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V1_5;

import dev.faultline.program.bridge.InstrumentationHooks;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Small building blocks of generated code. */
final class BytecodeHelpers {

  static final String HOOKS = Type.getInternalName(InstrumentationHooks.class);
  static final Type OBJECT = Type.getType(Object.class);
  static final int GENERATED = ACC_PUBLIC | ACC_STATIC | ACC_SYNTHETIC;

  private static final Map<String, String> HOOK_DESCRIPTORS =
      Stream.of(InstrumentationHooks.class.getDeclaredMethods())
          .collect(Collectors.toMap(Method::getName, Type::getMethodDescriptor));

  private BytecodeHelpers() {}

  static ClassNode read(byte[] bytes) {
    ClassNode type = new ClassNode();
    new ClassReader(bytes).accept(type, ClassReader.SKIP_FRAMES);
    return type;
  }

  static byte[] write(ClassNode type) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    // From version 51 on, ASM derives the stack size from the frames, which are absent.
    int version = type.version;
    type.version = V1_5;
    type.accept(writer);
    type.version = version;
    byte[] bytes = writer.toByteArray();
    ByteBuffer.wrap(bytes).putInt(Integer.BYTES, version);
    return bytes;
  }

  /** Returns the name by which annotations refer to a member. */
  static String memberName(String owner, String name) {
    return owner.replace('/', '.') + "." + name;
  }

  static boolean has(int access, int flags) {
    return (access & flags) != 0;
  }

  static InsnList list(AbstractInsnNode... instructions) {
    InsnList list = new InsnList();
    for (AbstractInsnNode each : instructions) {
      list.add(each);
    }
    return list;
  }

  /** Returns a call of the method of {@link InstrumentationHooks} that has this name. */
  static MethodInsnNode hook(String name) {
    return new MethodInsnNode(INVOKESTATIC, HOOKS, name, HOOK_DESCRIPTORS.get(name));
  }

  static MethodInsnNode call(Method method) {
    return new MethodInsnNode(
        INVOKESTATIC,
        Type.getInternalName(method.getDeclaringClass()),
        method.getName(),
        Type.getMethodDescriptor(method));
  }

  /** Returns the parameter types, beginning with that of any receiver. */
  static List<Type> parameters(String owner, MethodNode method) {
    List<Type> types = new ArrayList<>(List.of(Type.getArgumentTypes(method.desc)));
    if (!has(method.access, ACC_STATIC)) {
      types.addFirst(Type.getObjectType(owner));
    }
    return types;
  }

  /**
   * Returns whether the declared types are the first of the actual ones; Object stands for any
   * class.
   */
  static boolean isPrefix(List<Type> declared, List<Type> actual) {
    return declared.size() <= actual.size()
        && IntStream.range(0, declared.size())
            .allMatch(i ->
                declared.get(i).equals(actual.get(i))
                    || (declared.get(i).equals(OBJECT) && !isPrimitive(actual.get(i))));
  }

  static boolean isPrimitive(Type type) {
    return type.getSort() < Type.ARRAY;
  }

  /** Loads the first local variables, which have these types. */
  static InsnList load(List<Type> types) {
    InsnList code = new InsnList();
    int slot = 0;
    for (Type type : types) {
      code.add(new VarInsnNode(type.getOpcode(ILOAD), slot));
      slot += type.getSize();
    }
    return code;
  }

  static InsnNode returning(String descriptor) {
    return new InsnNode(Type.getReturnType(descriptor).getOpcode(IRETURN));
  }

  static InsnList box(Type type) {
    if (!isPrimitive(type)) {
      return list();
    }
    Class<?> primitive = MethodType.fromMethodDescriptorString("()" + type, null).returnType();
    Type wrapper = Type.getType(MethodType.methodType(primitive).wrap().returnType());
    return list(
        new MethodInsnNode(
            INVOKESTATIC,
            wrapper.getInternalName(),
            "valueOf",
            Type.getMethodDescriptor(wrapper, type)));
  }

  static InsnList unbox(Type type) {
    return switch (type.getSort()) {
      case Type.VOID -> list(new InsnNode(POP));
      case Type.OBJECT, Type.ARRAY -> list(new TypeInsnNode(CHECKCAST, type.getInternalName()));
      case Type.LONG -> list(hook("longValue"));
      case Type.DOUBLE -> list(hook("doubleValue"));
      case Type.FLOAT -> list(hook("doubleValue"), new InsnNode(D2F));
      default -> list(hook("longValue"), new InsnNode(L2I));
    };
  }

  static List<AbstractInsnNode> returns(MethodNode method) {
    return Stream.of(method.instructions.toArray())
        .filter(each -> each.getOpcode() >= IRETURN && each.getOpcode() <= RETURN)
        .toList();
  }

  /** Turns a method's body into {@code before; try { body } finally { after }}. */
  static void surround(MethodNode method, InsnList before, Supplier<InsnList> after) {
    LabelNode begin = new LabelNode();
    LabelNode done = new LabelNode();
    LabelNode thrown = new LabelNode();
    LabelNode cleaned = new LabelNode();
    InsnList code = method.instructions;
    List<AbstractInsnNode> returns = returns(method);
    returns.forEach(each -> code.set(each, new JumpInsnNode(GOTO, done)));
    code.insert(begin);
    code.insert(before);
    code.add(done);
    if (!returns.isEmpty()) {
      code.add(after.get());
      code.add(returning(method.desc));
    }
    code.add(thrown);
    code.add(after.get());
    code.add(list(cleaned, new InsnNode(ATHROW)));
    method.tryCatchBlocks.add(new TryCatchBlockNode(begin, done, thrown, null));
  }

  /**
   * Turns a synchronized method into a synchronized statement, so that code can precede the lock.
   */
  static void lockExplicitly(ClassNode type, MethodNode method) {
    if (!has(method.access, ACC_SYNCHRONIZED)) {
      return;
    }
    int monitor = method.maxLocals++;
    method.access &= ~ACC_SYNCHRONIZED;
    InsnList lock =
        list(
            has(method.access, ACC_STATIC)
                ? new LdcInsnNode(Type.getObjectType(type.name))
                : new VarInsnNode(ALOAD, 0),
            new InsnNode(DUP),
            new VarInsnNode(ASTORE, monitor),
            new InsnNode(MONITORENTER));
    surround(method, lock, () -> list(new VarInsnNode(ALOAD, monitor), new InsnNode(MONITOREXIT)));
  }

  static MethodNode addMethod(ClassNode type, int access, String name, String descriptor) {
    MethodNode method = new MethodNode(access, name, descriptor, null, null);
    type.methods.add(method);
    return method;
  }

  static void addField(ClassNode type, String name, String descriptor) {
    type.fields.add(
        new FieldNode(ACC_PRIVATE | ACC_TRANSIENT | ACC_SYNTHETIC, name, descriptor, null, null));
  }

  static Optional<MethodNode> findMethod(ClassNode type, String name, String descriptor) {
    return type.methods.stream()
        .filter(each -> each.name.equals(name) && each.desc.equals(descriptor))
        .findFirst();
  }
}
