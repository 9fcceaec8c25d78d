package dev.faultline.compat;

import dev.faultline.scenario.Scenario;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Describes a public type as lines of text. A line that starts with {@code requires} is a method
 * that users' subtypes must implement, and none may be added. Any other line is something that
 * users may rely on, and none may disappear.
 *
 * <p>A member or supertype that names an internal type is internal too, and has no line.
 */
final class Signatures {

  private static final String REQUIRES = "requires ";
  private static final Pattern COMMON_PACKAGES =
      Pattern.compile("\\b(dev\\.faultline|java\\.lang|java\\.util)\\.");

  private Signatures() {}

  static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, Signatures.class.getClassLoader());
  }

  /** What breaks code that was written against the earlier description of this type. */
  static List<String> incompatibilities(Set<String> earlier, Class<?> type) {
    if (!isVisible(type)) {
      return List.of("no longer public");
    }
    Set<String> now = of(type);
    List<String> found = new ArrayList<>();
    for (String line : earlier) {
      if (!line.startsWith(REQUIRES)
          && !now.contains(line)
          && !now.contains(line.replaceFirst("^protected ", ""))) {
        found.add("removed or changed: " + line);
      }
    }
    for (String line : now) {
      if (line.startsWith(REQUIRES) && earlier.contains("extensible") && !earlier.contains(line)) {
        found.add("newly " + line);
      }
    }
    return found;
  }

  /** Inherited members count as the type's own, so that a member may move to a supertype. */
  static SortedSet<String> of(Class<?> type) {
    List<String> lines = new ArrayList<>();
    lines.add("kind " + kind(type) + variables(type.getTypeParameters()));
    if (type == Scenario.class) {
      // Users only pass it from one method of the API to another.
      return new TreeSet<>(lines);
    }
    for (Class<?> owner : hierarchy(type)) {
      Stream.concat(
              Stream.ofNullable(owner.getGenericSuperclass()),
              Arrays.stream(owner.getGenericInterfaces()))
          .filter(parent -> parent != Object.class && parent != Record.class)
          .filter(parent -> !(parent instanceof Class<?> plain) || isVisible(plain))
          .forEach(parent -> lines.add("is " + parent.getTypeName()));
      for (Field field : visible(owner.getDeclaredFields())) {
        String writable = Modifier.isFinal(field.getModifiers()) ? "" : "writable ";
        lines.add(
            modifiers(field) + writable + field.getName() + ": " + name(field.getGenericType()));
      }
      for (Method method : visible(owner.getDeclaredMethods())) {
        if (isOffered(method, type)) {
          lines.add(
              describe(method, method.getName()) + ": " + name(method.getGenericReturnType()));
          if (!type.isInterface() && isExtensible(type) && isOverridable(method)) {
            lines.add("overridable " + erased(method));
          }
        }
      }
    }
    for (Constructor<?> constructor : visible(type.getDeclaredConstructors())) {
      lines.add(describe(constructor, "new"));
      if (!type.isRecord() && !Modifier.isAbstract(type.getModifiers())) {
        lines.add("instantiable");
      }
    }
    if (isExtensible(type)) {
      lines.add("extensible");
      abstractMethods(type).forEach(method -> lines.add(REQUIRES + erased(method)));
    }

    return lines.stream()
        .filter(line -> line.startsWith(REQUIRES) || DeclaredApi.internalTypesIn(line).isEmpty())
        .map(line -> COMMON_PACKAGES.matcher(line).replaceAll(""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Every object has the methods of Object, and static methods of interfaces are not inherited. */
  private static boolean isOffered(Method method, Class<?> type) {
    Class<?> owner = method.getDeclaringClass();
    return !Set.of("toString()", "hashCode()", "equals(java.lang.Object)").contains(erased(method))
        && (owner == type || !owner.isInterface() || !Modifier.isStatic(method.getModifiers()));
  }

  static Stream<Method> abstractMethods(Class<?> type) {
    Stream<Method> notPublic =
        Arrays.stream(type.getDeclaredMethods())
            .filter(method -> !Modifier.isPublic(method.getModifiers()));
    return Stream.concat(Arrays.stream(type.getMethods()), notPublic)
        .filter(method -> Modifier.isAbstract(method.getModifiers()))
        .filter(method -> method.getDefaultValue() == null && isOffered(method, type));
  }

  /** The type and its supertypes, without those of the JDK, whose members vary with its version. */
  private static Set<Class<?>> hierarchy(Class<?> type) {
    Set<Class<?>> types = new LinkedHashSet<>(List.of(type));
    Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
        .filter(parent -> parent.getName().startsWith("dev.faultline."))
        .forEach(parent -> types.addAll(hierarchy(parent)));
    return types;
  }

  private static String kind(Class<?> type) {
    if (type.isInterface()) {
      return type.isAnnotation() ? "annotation" : "interface";
    }
    return type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
  }

  static boolean isExtensible(Class<?> type) {
    return !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface() || !visible(type.getDeclaredConstructors()).isEmpty());
  }

  private static boolean isOverridable(Method method) {
    return (method.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) == 0;
  }

  static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  static boolean isInternal(AnnotatedElement element) {
    API mark = element.getDeclaredAnnotation(API.class);
    return mark != null && mark.status() == API.Status.INTERNAL;
  }

  /** A member that is marked internal is not offered to users, even if it is public. */
  private static <M extends Member & AnnotatedElement> List<M> visible(M[] members) {
    return Arrays.stream(members)
        .filter(member -> !member.isSynthetic() && isVisible(member.getModifiers()))
        .filter(member -> !isInternal(member))
        .toList();
  }

  private static String describe(Executable member, String name) {
    Type[] thrown = member.getGenericExceptionTypes();
    return modifiers(member)
        + name
        + variables(member.getTypeParameters())
        + "("
        + names(member.getGenericParameterTypes())
        + (member.isVarArgs() ? "...)" : ")")
        + (thrown.length == 0 ? "" : " throws " + names(thrown));
  }

  private static String erased(Method method) {
    return method.getName() + "(" + names(method.getParameterTypes()) + ")";
  }

  private static String modifiers(Member member) {
    return (Modifier.isProtected(member.getModifiers()) ? "protected " : "")
        + (Modifier.isStatic(member.getModifiers()) ? "static " : "");
  }

  private static String variables(TypeVariable<?>[] variables) {
    return variables.length == 0
        ? ""
        : Arrays.stream(variables)
            .map(variable -> variable.getName() + " extends " + names(variable.getBounds()))
            .collect(Collectors.joining(", ", "<", ">"));
  }

  private static String names(Type[] types) {
    return Arrays.stream(types).map(Signatures::name).collect(Collectors.joining(", "));
  }

  private static String name(Type type) {
    return type.getTypeName();
  }
}
