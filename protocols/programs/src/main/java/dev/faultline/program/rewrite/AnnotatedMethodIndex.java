package dev.faultline.program.rewrite;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Annotated methods, by the name of the JDK member that they refer to. */
final class AnnotatedMethodIndex {

  private final Map<String, List<Method>> methods = new TreeMap<>();
  private final Set<String> unmatched = new TreeSet<>();

  <A extends Annotation> AnnotatedMethodIndex(
      List<Method> candidates, Class<A> annotation, Function<A, String[]> names) {
    for (Method method : candidates) {
      if (method.isAnnotationPresent(annotation)) {
        for (String name : names.apply(method.getAnnotation(annotation))) {
          methods.computeIfAbsent(name, first -> new ArrayList<>()).add(method);
          unmatched.add(describe(name, method));
        }
      }
    }
  }

  static List<Method> methodsOf(Class<?>... types) {
    return Stream.of(types).flatMap(type -> Stream.of(type.getDeclaredMethods())).toList();
  }

  /** Returns the method for a member that has the most parameters of those that fit. */
  Optional<Method> match(String owner, String name, Predicate<List<Type>> fits) {
    String member = BytecodeHelpers.memberName(owner, name);
    List<Method> candidates = methods.get(member);
    if (candidates == null) {
      return Optional.empty();
    }
    Optional<Method> best =
        candidates.stream()
            .filter(each -> fits.test(List.of(Type.getArgumentTypes(each))))
            .max(Comparator.comparingInt(Method::getParameterCount));
    best.ifPresent(method -> unmatched.remove(describe(member, method)));
    return best;
  }

  /**
   * Returns the members that were not found, which means that this JDK differs from the expected
   * one.
   */
  Set<String> unmatched() {
    return unmatched;
  }

  private static String describe(String member, Method method) {
    return member + Type.getMethodDescriptor(method);
  }
}
