package dev.faultline.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.faultline.values.RecordExtensions;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;

/** Finds the stable records that keep more in a list than its elements. */
final class HiddenState {
  private static final Set<String> LIST_METHODS = Set.of("in", "copyOf", "storedIn");

  private HiddenState() {}

  /** Returns the sorted simple names of their top-level types. */
  static List<String> carriers(JavaClasses classes) {
    return classes.stream()
        .filter(type -> type.isAssignableTo(List.class) || storesExtensions(type))
        .map(Rules::topLevel)
        .filter(HiddenState::isStable)
        .map(JavaClass::getSimpleName)
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean storesExtensions(JavaClass type) {
    return type.isRecord()
        && type.getMethodCallsFromSelf().stream()
            .anyMatch(call ->
                call.getTargetOwner().isEquivalentTo(RecordExtensions.class)
                    && LIST_METHODS.contains(call.getName()));
  }

  private static boolean isStable(JavaClass type) {
    return type.tryGetAnnotationOfType(API.class)
        .filter(api -> api.status() == API.Status.STABLE)
        .isPresent();
  }
}
