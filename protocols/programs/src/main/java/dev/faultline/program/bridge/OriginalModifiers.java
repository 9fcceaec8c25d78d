package dev.faultline.program.bridge;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/**
 * Shows to reflection what rewriting takes from a guest's class: the static initializer, {@code
 * synchronized} of methods, and {@code transient} of static fields. The default {@code
 * serialVersionUID} depends on them.
 */
public final class OriginalModifiers {

  /** The constant that lists those members, each between two {@link #SEPARATOR}s. */
  public static final String FIELD = InstrumentationHooks.PREFIX + "members";

  /** No name or descriptor has this character. */
  public static final String SEPARATOR = ".";

  private OriginalModifiers() {}

  static void restore(Class<?> type, Method[] methods) {
    String members = members(type);
    if (members.contains("(")) {
      for (Method method : methods) {
        if (lists(members, nameAndDescriptor(method))) {
          JdkInternals.modifiers(method, method.getModifiers() | Modifier.SYNCHRONIZED);
        }
      }
    }
  }

  static void restore(Class<?> type, Field[] fields) {
    String members = members(type);
    for (Field field : fields) {
      if (Modifier.isStatic(field.getModifiers()) && lists(members, field.getName())) {
        JdkInternals.modifiers(field, field.getModifiers() | Modifier.TRANSIENT);
      }
    }
  }

  @BytecodeAdvice(insteadOf = "java.io.ObjectStreamClass.hasStaticInitializer")
  public static boolean hasStaticInitializer(Class<?> type) {
    return lists(members(type), "<clinit>()V") || JdkInternals.hasStaticInitializer(type);
  }

  private static boolean lists(String members, String member) {
    return members.contains(SEPARATOR.concat(member).concat(SEPARATOR));
  }

  private static String nameAndDescriptor(Method method) {
    StringBuilder text = new StringBuilder(method.getName()).append('(');
    for (Class<?> parameter : method.getParameterTypes()) {
      text.append(parameter.descriptorString());
    }
    return text.append(')').append(method.getReturnType().descriptorString()).toString();
  }

  /** Reflection would load the types of all fields, and initialize the class. */
  private static String members(Class<?> type) {
    if (!InstrumentationHooks.isOnCarrier()
        || type.getModule().isNamed()
        || type.isHidden()
        || type.isArray()) {
      return "";
    }
    try {
      Object unsafe = JdkInternals.unsafe();
      return (String)
          JdkInternals.getReference(unsafe, type, JdkInternals.fieldOffset(unsafe, type, FIELD));
    } catch (InternalError notRewritten) {
      return "";
    }
  }
}
