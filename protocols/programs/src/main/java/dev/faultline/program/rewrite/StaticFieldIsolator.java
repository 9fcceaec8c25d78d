package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Gives each process its own copy of some static fields of the JDK: those with a {@code
 * PerProcessStatic} handler, and all of the isolated classes, whose initializers each process runs
 * again.
 */
final class StaticFieldIsolator {

  /**
   * The JDK's classes that keep counters, caches, threads or a program's settings in static fields.
   */
  private static final Pattern ISOLATED =
      Pattern.compile(
          String.join(
              "|",
              "java/lang/(Strict)?Math\\$RandomNumberGeneratorHolder",
              "java/(io/File\\$TempDirectory|nio/file/TempFileHelper|sql/DriverManager)",
              "java/net/(Authenticator|CookieHandler|ProxySelector|ResponseCache|(Http)?URLConnection)",
              "com/sun/beans/introspect/ClassInfo|java/beans/(Introspector|ThreadGroupContext)",
              "java/io/ObjectInputFilter\\$Config|java/rmi/server/UID",
              "javax/naming/spi/NamingManager|com/sun/naming/internal/NamingManagerHelper",
              "java/util/(Timer|concurrent/Executors\\$DefaultThreadFactory)",
              "java/util/logging/(?!Level).*",
              "javax/management/MBeanServerFactory",
              "com/sun/jmx/mbeanserver/((StandardM|MX)BeanIntrospector|DefaultMXBeanMappingFactory)",
              "com/sun/jmx/mbeanserver/Introspector\\$SimpleIntrospector",
              "javax/net/ssl/(HttpsURLConnection|SSL(Server)?SocketFactory.*)",
              "jdk/internal/net/http/(?!hpack/).*",
              "sun/net/(httpserver|www/http|www/protocol/https?)/.*",
              "sun/nio/ch/(FileLockTable|Invoker|ThreadPool.*|LinuxAsynchronousChannelProvider)",
              "sun/security/provider/(SecureRandom|AbstractDrbg)\\$(SeederHolder|NonceProvider)",
              "sun/security/rsa/RSACore",
              "sun/nio/ch/SimpleAsynchronousFileChannelImpl\\$DefaultExecutorHolder",
              "sun/security/ssl/(SSLContextImpl\\$Default\\w+Holder|TrustStoreManager|SessionTicketExtension\\$\\w*Key\\w*)"));

  private final Set<String> fields;

  /** The isolated classes, by internal name. */
  private final Map<String, ClassNode> classes = new HashMap<>();

  /** Creates an isolator for these fields, to which {@link #register} adds. */
  StaticFieldIsolator(Collection<String> fields) {
    this.fields = new HashSet<>(fields);
  }

  static boolean isIsolated(String className) {
    return ISOLATED.matcher(className).matches();
  }

  /** Adds the fields of an isolated class. */
  void register(ClassNode type) {
    classes.put(type.name, type);
    if (hasState(type)) {
      type.fields.stream()
          .filter(field -> BytecodeHelpers.has(field.access, ACC_STATIC) && field.value == null)
          .forEach(field -> fields.add(BytecodeHelpers.memberName(type.name, field.name)));
    }
  }

  private static boolean hasState(ClassNode type) {
    return !BytecodeHelpers.has(type.access, ACC_ENUM | ACC_INTERFACE | ACC_SYNTHETIC);
  }

  /** Adds a copy of the static initializer, which may be empty, to an isolated class. */
  static void copyInitializer(ClassNode type) {
    if (hasState(type) && isIsolated(type.name)) {
      MethodNode copy =
          BytecodeHelpers.addMethod(
              type, BytecodeHelpers.GENERATED, GuestRewriter.INITIALIZER, "()V");
      BytecodeHelpers.findMethod(type, "<clinit>", "()V")
          .ifPresentOrElse(
              original -> {
                original.accept(copy);
                original.instructions.resetLabels();
              },
              () -> copy.visitInsn(RETURN));
    }
  }

  void redirectAccesses(MethodNode method) {
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each instanceof FieldInsnNode access
          && each.getOpcode() <= PUTSTATIC
          && fields.contains(resolve(access))) {
        redirect(method.instructions, access);
      }
    }
  }

  /** Names a field by its declaring class, because an instruction may name a subclass. */
  private String resolve(FieldInsnNode access) {
    for (ClassNode type = classes.get(access.owner);
        type != null;
        type = classes.get(type.superName)) {
      if (type.fields.stream().anyMatch(field -> field.name.equals(access.name))) {
        return BytecodeHelpers.memberName(type.name, access.name);
      }
    }
    return BytecodeHelpers.memberName(access.owner, access.name);
  }

  private void redirect(InsnList code, FieldInsnNode access) {
    Type type = Type.getType(access.desc);
    InsnList local = BytecodeHelpers.box(type);
    local.add(new LdcInsnNode(resolve(access)));
    if (access.getOpcode() == GETSTATIC) {
      local.add(BytecodeHelpers.hook("getStatic"));
      local.add(BytecodeHelpers.unbox(type));
      code.insert(access, local);
    } else {
      LabelNode shared = new LabelNode();
      LabelNode done = new LabelNode();
      local.insert(
          BytecodeHelpers.list(BytecodeHelpers.hook("isInGuest"), new JumpInsnNode(IFEQ, shared)));
      local.add(
          BytecodeHelpers.list(
              BytecodeHelpers.hook("putStatic"), new JumpInsnNode(GOTO, done), shared));
      code.insertBefore(access, local);
      code.insert(access, done);
    }
  }
}
