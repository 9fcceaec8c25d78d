package dev.faultline.program.worker;

import dev.faultline.program.bridge.Guest;
import dev.faultline.program.bridge.Vm;
import dev.faultline.program.fs.AttributeCalls;
import dev.faultline.program.fs.ChannelCalls;
import dev.faultline.program.fs.FileCalls;
import dev.faultline.program.fs.MappingCalls;
import dev.faultline.program.fs.PathCalls;
import dev.faultline.program.fs.StreamCalls;
import dev.faultline.program.io.DescriptorCalls;
import dev.faultline.program.io.PollCalls;
import dev.faultline.program.io.StandardStreams;
import dev.faultline.program.kernel.Host;
import dev.faultline.program.kernel.Intercept;
import dev.faultline.program.kernel.Passthrough;
import dev.faultline.program.kernel.ProcessLocal;
import dev.faultline.program.loader.LoaderCalls;
import dev.faultline.program.net.NameCalls;
import dev.faultline.program.net.SocketCalls;
import dev.faultline.program.runtime.EnvironmentCalls;
import dev.faultline.program.runtime.Lifecycle;
import dev.faultline.program.runtime.ManagementCalls;
import dev.faultline.program.runtime.MemoryCalls;
import dev.faultline.program.runtime.RandomCalls;
import dev.faultline.program.runtime.ThreadCalls;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of the JDK's methods and static fields, in the order by which rewritten code numbers
 * them.
 */
final class Handlers {

  private static final List<Class<?>> CLASSES =
      List.of(
          AttributeCalls.class,
          ChannelCalls.class,
          FileCalls.class,
          MappingCalls.class,
          PathCalls.class,
          StreamCalls.class,
          DescriptorCalls.class,
          EnvironmentCalls.class,
          Lifecycle.class,
          LoaderCalls.class,
          ManagementCalls.class,
          MemoryCalls.class,
          NameCalls.class,
          PollCalls.class,
          RandomCalls.class,
          SocketCalls.class,
          StandardStreams.class,
          ThreadCalls.class);

  static final List<Method> CALLS =
      annotated(Intercept.class).sorted(Comparator.comparing(Method::toString)).toList();

  static final Map<String, Method> FIELDS =
      annotated(ProcessLocal.class)
          .flatMap(method ->
              Stream.of(method.getAnnotation(ProcessLocal.class).value())
                  .map(field -> Map.entry(field, method)))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

  /** Created on first use, because each costs a generated class. */
  private static final @Nullable MethodHandle[] INVOKERS = new MethodHandle[CALLS.size()];

  private final Map<Class<?>, Object> instances = new HashMap<>();
  private final Object[] receivers;

  /** Binds the handlers to the objects of one process: one of each class. */
  Handlers(Object... objects) {
    Stream.of(objects).forEach(each -> instances.put(each.getClass(), each));
    this.receivers = CALLS.stream().map(this::receiver).toArray();
  }

  private static Stream<Method> annotated(Class<? extends Annotation> annotation) {
    return CLASSES.stream()
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(annotation));
  }

  @Nullable Object call(int handler, Object[] arguments) throws Throwable {
    MethodHandle invoker = INVOKERS[handler];
    if (invoker == null) {
      invoker = Host.call(() -> invoker(CALLS.get(handler)));
      INVOKERS[handler] = invoker;
    }
    try {
      return invoker.invokeExact(receivers[handler], arguments);
    } catch (Passthrough declined) {
      return Guest.class;
    }
  }

  private static MethodHandle invoker(Method method) throws IllegalAccessException {
    MethodHandle handle = Vm.trustedLookup().unreflect(method);
    return handle
        .asType(handle.type().generic())
        .asSpreader(Object[].class, method.getParameterCount());
  }

  @Nullable Object initialValue(Method field) throws Throwable {
    field.setAccessible(true);
    try {
      return field.invoke(receiver(field));
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private Object receiver(Method method) {
    return Objects.requireNonNull(instances.get(method.getDeclaringClass()));
  }
}
