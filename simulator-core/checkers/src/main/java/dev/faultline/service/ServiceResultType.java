package dev.faultline.service;

import dev.faultline.check.Model;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the type of a service's results. */
public final class ServiceResultType {
  private ServiceResultType() {}

  /** Returns empty unless the service or its model declares the type. */
  public static Optional<Class<?>> of(Service service) {
    return service.resultType().or(() -> service.model().flatMap(ServiceResultType::declaredBy));
  }

  /** Returns the type that {@link Model#step} declares for its result, unless it is erased. */
  private static Optional<Class<?>> declaredBy(Model<?, ?, ?> model) {
    return Stream.of(model.getClass().getMethods())
        .filter(method -> method.getName().equals("step") && method.getParameterCount() == 3)
        .<Class<?>>map(method -> method.getParameterTypes()[2])
        .filter(type -> type != Object.class && type != Record.class)
        .min(Comparator.comparing(Class::getName));
  }
}
